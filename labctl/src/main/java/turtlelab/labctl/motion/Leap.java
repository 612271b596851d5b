package turtlelab.labctl.motion;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.motion.Pace;
import turtlelab.join.motion.Sight;
import turtlelab.labctl.relay.Gate;
import turtlelab.labctl.relay.Passing;
import turtlelab.labctl.warden.GateLine;

/**
 * An operation that advances lab time from deadline to deadline until a message is sent or a role changes. In manual mode every message counts. In slow motion heartbeats do not, and it stops shortly before an election timer expires. Each step is bounded, even if labctl is killed.
 */
final class Leap {

    private static final Duration NOTICE = Duration.ofMillis(50);
    private static final Duration LONGEST = Duration.ofMillis(200);
    private static final Duration SHORTEST = Duration.ofMillis(1);

    /**
 * Time for a node to tick and for its messages to reach the relay.
 */
    private static final Duration ECHO = Duration.ofMillis(30);

    /**
 * Anything in progress has an effect within this many election timeouts.
 */
    private static final int TIMEOUTS = 3;

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final GateLine gate;
    private final Supplier<Map<String, Sight>> lenses;
    private final Clock time;
    private final Gate.State start;
    private final Map<String, Sight> before;

    Leap(GateLine gate, Supplier<Map<String, Sight>> lenses, Clock time) throws IOException {
        this.gate = gate;
        this.lenses = lenses;
        this.time = time;
        this.start = gate.state();
        this.before = lenses.get();
    }

    /**
 * Advances time; returns how far it went and why it stopped.
 */
    String make() throws IOException, InterruptedException {
        var walking = start.messages().stream().filter(it -> !it.routine()).findFirst();
        if (start.pace() != Pace.HAND && walking.isPresent()) {
            return "Message %s is on its way.".formatted(PaceWords.describe(walking.get()));
        }
        if (before.isEmpty()) {
            return "No turtle runs, so nothing will happen.";
        }
        var why = untilEvent();
        long millis = Duration.ofNanos(gate.state().labNanos() - start.labNanos()).toMillis();
        return "%d ms later: %s.".formatted(millis, why);
    }

    private String untilEvent() throws IOException, InterruptedException {
        var deadline = Deadline.in(PATIENCE, time);
        long limit = TIMEOUTS * before.values().iterator().next().timing().election();
        var notice =
                start.pace() == Pace.HAND || impatient(before).isPresent() ? Duration.ZERO : NOTICE;
        for (var sights = before; !deadline.isOver(); ) {
            var length = length(sights, notice);
            gate.leap(length, start.events());
            time.pause(length.plus(ECHO));
            sights = lenses.get();
            var state = gate.state();
            var now = sights;
            var why = change(now).or(() -> message(state));
            if (why.isEmpty() && notice.isPositive()) {
                why = impatient(now).map(name -> "the election timer of " + name + " is about to expire");
            }
            if (why.isPresent()) {
                return why.get();
            }
            if (state.labNanos() - start.labNanos() >= limit || state.pace() != start.pace()) {
                break;
            }
        }
        return "nothing new has happened";
    }

    private Duration length(Map<String, Sight> sights, Duration notice) {
        long left =
                sights.values().stream()
                        .filter(it -> start.pace() == Pace.HAND || waits(it))
                        .mapToLong(it -> it.timing().left() - notice.toNanos())
                        .min()
                        .orElse(Long.MAX_VALUE);
        return Duration.ofNanos(Math.clamp(left, SHORTEST.toNanos(), LONGEST.toNanos()));
    }

    private Optional<String> message(Gate.State state) {
        if (state.events() == start.events()) {
            return Optional.empty();
        }
        var known = start.messages().stream().map(Passing::number).toList();
        return Optional.of(
                state.messages().stream()
                        .filter(it -> !known.contains(it.number()))
                        .filter(it -> state.pace() == Pace.HAND || !it.routine())
                        .findFirst()
                        .map(it -> it.link().from() + " sends " + it.kind())
                        .orElse("a message was sent"));
    }

    private Optional<String> change(Map<String, Sight> sights) {
        return Changes.ofRoles(before, sights).stream().findFirst();
    }

    private static Optional<String> impatient(Map<String, Sight> sights) {
        return sights.entrySet().stream()
                .filter(it -> waits(it.getValue()))
                .filter(it -> it.getValue().timing().left() <= NOTICE.toNanos())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean waits(Sight sight) {
        var office = sight.standing().office();
        return office != Sight.Office.LEADER && office != Sight.Office.LEARNER;
    }
}
