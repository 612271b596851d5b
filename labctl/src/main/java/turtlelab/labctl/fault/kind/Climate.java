package turtlelab.labctl.fault.kind;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.join.hardship.Hardship;
import turtlelab.labctl.relay.Link;
import turtlelab.labctl.relay.Weather;

/**
 * The combined effect of all active faults at one instant. It is always recomputed from the list, so faults compose.
 */
public record Climate(List<Fault> faults, long now) {

    public Climate {
        faults = faults.stream().filter(it -> !it.isOverAt(now)).toList();
    }

    public Stream<Fault> of(Kind kind) {
        return faults.stream().filter(it -> it.kind() == kind);
    }

    /**
 * The nodes affected by faults of these kinds.
 */
    public Set<String> nodes(Predicate<Kind> kinds) {
        return faults.stream()
                .filter(it -> kinds.test(it.kind()))
                .flatMap(it -> it.nodes().stream())
                .collect(Collectors.toSet());
    }

    /**
 * The combined faults of each affected link.
 */
    public Map<Link, Weather> weather() {
        var all = new HashMap<Link, Weather>();
        faults.forEach(
                fault ->
                        fault.links()
                                .forEach(link -> all.merge(link, weatherOf(fault), Weather::and)));
        return all;
    }

    private Weather weatherOf(Fault fault) {
        var dose = fault.dose();
        return switch (fault.kind()) {
            case DELAY ->
                    Weather.slow(
                            Duration.ofMillis((long) dose.amount()),
                            Duration.ofMillis(dose.jitterMillis()));
            case LOSS -> Weather.lossy(dose.amount());
            case BANDWIDTH -> Weather.narrow(dose.amount());
            case RESET -> Weather.FAIR;
            default -> isOnTheBeat(fault) ? Weather.CUT : Weather.FAIR;
        };
    }

    public Hardship hardship(String node) {
        return faults.stream()
                .filter(it -> it.nodes().contains(node))
                .map(this::hardshipOf)
                .reduce(Hardship.NONE, Hardship::and);
    }

    private Hardship hardshipOf(Fault fault) {
        double amount = isOnTheBeat(fault) ? fault.dose().amount() : 0;
        return switch (fault.kind()) {
            case DISK_FULL -> new Hardship(true, false, 0, 0, 1);
            case DISK_ERROR -> new Hardship(false, true, 0, 0, 1);
            case DISK_SLOW -> new Hardship(false, false, (long) amount, 0, 1);
            case CLOCK_OFFSET, CLOCK_JUMP -> new Hardship(false, false, 0, (long) amount, 1);
            case CLOCK_DRIFT -> new Hardship(false, false, 0, 0, 1 + amount);
            default -> Hardship.NONE;
        };
    }

    private boolean isOnTheBeat(Fault fault) {
        return !fault.kind().hasRhythm() || fault.beat(now) % 2 == 0;
    }

    /**
 * The fraction of time for which CPU throttling suspends the node.
 */
    public double hunger(String node) {
        return of(Kind.STARVE)
                .filter(it -> it.nodes().contains(node))
                .mapToDouble(it -> it.dose().amount())
                .max()
                .orElse(0);
    }

    /** Whether the fault cuts its links, always or periodically. */
    public boolean cutsLinks(Fault fault) {
        return fault.kind().isOfLinks() && (fault.kind() == Kind.FLAP || weatherOf(fault).cut());
    }

    /**
 * The size of the largest group that one of these running nodes can reach, at the worst moment.
 */
    public int largestParty(Collection<String> running) {
        var out = nodes(kind -> kind.isDeadly() || kind == Kind.PAUSE);
        var able = running.stream().filter(it -> !out.contains(it) && hunger(it) < 1).toList();
        var cut =
                faults.stream()
                        .filter(this::cutsLinks)
                        .flatMap(it -> it.links().stream())
                        .flatMap(it -> Stream.of(it, it.back()))
                        .collect(Collectors.toSet());
        return able.stream()
                .mapToInt(
                        one ->
                                (int)
                                        able.stream()
                                                .filter(
                                                        other ->
                                                                !cut.contains(new Link(one, other)))
                                                .count())
                .max()
                .orElse(0);
    }
}
