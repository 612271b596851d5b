package turtlelab.labctl.fault.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import turtlelab.common.quorum.Voters;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;

/**
 * A generator of random fault scripts, deterministic for a seed and kind of lab. The faults stay
 * within the cluster's guarantees: no fast clock, for example. Only those that stop all nodes take
 * the quorum.
 *
 * @param voters those of the cluster before the first fault
 * @param supported whether the lab supports a fault
 */
public record RandomScript(long seed, Duration length, Voters voters, Predicate<FaultSpec> supported) {

    public static final String NAME = "random";

    /** The end of a longer run has no fault: availability is owed only ten seconds after one. */
    private static final long QUIET_SECONDS = 15;

    /** Every third fault is one of these, which always have an effect. */
    private static final List<String> DISRUPTIVE = List.of(
            "kill leader",
            "power-loss leader",
            "pause leader",
            "isolate leader",
            "isolate leader, one-way in",
            "isolate leader, one-way out",
            "halves",
            "disk-full leader",
            "disk-error leader");

    /** Another third restarts the cluster or changes its roles. A pause here outlasts a lease. */
    private static final List<String> SEVERE = List.of(
            "kill all, force",
            "power-loss all, force",
            "pause leader",
            "pause follower",
            "remove-member leader",
            "remove-member follower",
            "wipe follower",
            "move-leader");

    private static final List<String> OTHERS = List.of(
            "kill follower",
            "power-loss follower",
            "move-leader",
            "pause follower",
            "isolate follower",
            "isolate follower, one-way in",
            "bridge",
            "flap leader, every 700ms",
            "loss follower 20%",
            "bandwidth follower 16k",
            "reset leader, every 500ms",
            "cpu-throttle leader 90%",
            "disk-slow leader 300ms",
            "clock-drift leader -30%");

    /** One of these is added to a third of the other faults. */
    private static final List<String> MILD = List.of(
            "delay all 10ms, jitter 10ms",
            "disk-slow all 10ms",
            "clock-strobe all +1h, every 500ms",
            "clock-offset all -10m");

    public FaultScript script() {
        return ScriptParser.parse("%s --seed %d".formatted(NAME, seed), text());
    }

    public String text() {
        var random = new SplittableRandom(seed);
        var text = new StringBuilder("about: Random faults, seed %d.%n".formatted(seed));
        long quiet = length.toSeconds() - (length.toSeconds() >= 2 * QUIET_SECONDS ? QUIET_SECONDS : 0);
        for (long at = 3, round = 0; round == 0 || at + 4 <= quiet; round++) {
            var group = List.of(DISRUPTIVE, SEVERE, OTHERS).get((int) (round % 3));
            var fault = pick(group, random).orElse(voters.tolerance() > 0 ? "kill leader" : "kill all, force");
            boolean isLong = group.equals(SEVERE) && fault.startsWith("pause");
            int seconds = isLong ? random.nextInt(7, 11) : random.nextInt(3, 6);
            seconds = quiet < length.toSeconds() ? (int) Math.min(seconds, quiet - at) : seconds;
            var mild = pick(MILD, random);
            boolean addsMild = mild.isPresent() && random.nextInt(3) == 0;
            for (var each : addsMild ? List.of(mild.get(), fault) : List.of(fault)) {
                var end = FaultSpec.parse(each).kind().isInstant() ? "" : ", for " + seconds + "s";
                text.append("at %ds: %s%s%n".formatted(at, each, end));
            }
            at += seconds + random.nextInt(2, 4);
        }
        return text.toString();
    }

    /** A fault of any strength that this cluster can take. */
    Optional<String> pickAny(RandomGenerator random) {
        return pick(List.of(DISRUPTIVE, SEVERE, OTHERS).get(random.nextInt(3)), random);
    }

    /** A fault that should cause no election. */
    Optional<String> pickMild(RandomGenerator random) {
        return pick(MILD, random);
    }

    private Optional<String> pick(List<String> faults, RandomGenerator random) {
        var candidates = faults.stream()
                .filter(it -> supported.test(FaultSpec.parse(it)) && fits(FaultSpec.parse(it)))
                .toList();
        return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get(random.nextInt(candidates.size())));
    }

    /** Whether a cluster of this size and state can take the fault, and can be healed afterwards. */
    private boolean fits(FaultSpec fault) {
        var kind = fault.kind();
        if (fault.isForced()) {
            return true;
        }
        if (voters.count() == 1 && (kind.isLinkFault() || kind == FaultKind.MOVE_LEADER)) {
            return false;
        }
        if (kind == FaultKind.HALVES && voters.count() % 2 == 0) {
            return false; // neither half would be a majority
        }
        boolean needsAll =
                kind == FaultKind.HALVES || kind == FaultKind.BRIDGE || kind.effect() == FaultKind.Effect.DAMAGE;
        if (needsAll && voters.down() > 0) {
            return false;
        }
        boolean takesAVoter = kind.isFatal() || kind == FaultKind.PAUSE || kind.effect() == FaultKind.Effect.DROP;
        return !takesAVoter || voters.tolerance() > 0;
    }
}
