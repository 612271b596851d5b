package turtlelab.classroom.slowmotion;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.fault.relay.MessageHoldQueue;

/**
 * An operation that advances lab time from deadline to deadline until a message is sent or a role
 * changes. In manual mode every message counts. In slow motion heartbeats do not, and it stops
 * shortly before an election timer expires. Each step is bounded, even if labctl is killed.
 */
final class FastForward {

    private static final Duration EXPIRY_MARGIN = Duration.ofMillis(50);
    private static final Duration MAX_STEP = Duration.ofMillis(200);
    private static final Duration MIN_STEP = Duration.ofMillis(1);

    /** Time for a node to tick and for its messages to reach the relay. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(30);

    /** Anything in progress has an effect within this many election timeouts. */
    private static final int MAX_ELECTION_TIMEOUTS = 3;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final RelayControlClient control;
    private final Supplier<Map<String, RaftStatusReport>> poller;
    private final Clock time;
    private final MessageHoldQueue.State start;
    private final Map<String, RaftStatusReport> before;

    FastForward(RelayControlClient control, Supplier<Map<String, RaftStatusReport>> poller, Clock time)
            throws IOException {
        this.control = control;
        this.poller = poller;
        this.time = time;
        this.start = control.state();
        this.before = poller.get();
    }

    /** Advances time; returns how far it went and why it stopped. */
    String run() throws IOException, InterruptedException {
        var inFlight = start.messages().stream().filter(it -> !it.routine()).findFirst();
        if (start.pace() != ClockSpeed.HAND && inFlight.isPresent()) {
            return "Message %s is on its way.".formatted(SlowMotionMessages.describe(inFlight.get()));
        }
        if (before.isEmpty()) {
            return "No turtle runs, so nothing will happen.";
        }
        var why = untilEvent();
        long millis =
                Duration.ofNanos(control.state().labNanos() - start.labNanos()).toMillis();
        return "%d ms later: %s.".formatted(millis, why);
    }

    private String untilEvent() throws IOException, InterruptedException {
        var deadline = Deadline.in(TIMEOUT, time);
        long limit = MAX_ELECTION_TIMEOUTS
                * before.values().iterator().next().timing().election();
        var margin =
                start.pace() == ClockSpeed.HAND || aboutToTimeOut(before).isPresent() ? Duration.ZERO : EXPIRY_MARGIN;
        for (var reports = before; !deadline.isOver(); ) {
            var length = length(reports, margin);
            control.fastForward(length, start.events());
            time.pause(length.plus(SETTLE_TIME));
            reports = poller.get();
            var state = control.state();
            var now = reports;
            var why = change(now).or(() -> message(state));
            if (why.isEmpty() && margin.isPositive()) {
                why = aboutToTimeOut(now).map(name -> "the election timer of " + name + " is about to expire");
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

    private Duration length(Map<String, RaftStatusReport> reports, Duration margin) {
        long left = reports.values().stream()
                .filter(it -> start.pace() == ClockSpeed.HAND || hasElectionTimer(it))
                .mapToLong(it -> it.timing().left() - margin.toNanos())
                .min()
                .orElse(Long.MAX_VALUE);
        return Duration.ofNanos(Math.clamp(left, MIN_STEP.toNanos(), MAX_STEP.toNanos()));
    }

    private Optional<String> message(MessageHoldQueue.State state) {
        if (state.events() == start.events()) {
            return Optional.empty();
        }
        var known = start.messages().stream().map(MessageEvent::number).toList();
        return Optional.of(state.messages().stream()
                .filter(it -> !known.contains(it.number()))
                .filter(it -> state.pace() == ClockSpeed.HAND || !it.routine())
                .findFirst()
                .map(it -> it.link().from() + " sends " + it.kind())
                .orElse("a message was sent"));
    }

    private Optional<String> change(Map<String, RaftStatusReport> reports) {
        return RaftStatusDiff.ofRoles(before, reports).stream().findFirst();
    }

    private static Optional<String> aboutToTimeOut(Map<String, RaftStatusReport> reports) {
        return reports.entrySet().stream()
                .filter(it -> hasElectionTimer(it.getValue()))
                .filter(it -> it.getValue().timing().left() <= EXPIRY_MARGIN.toNanos())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    static boolean hasElectionTimer(RaftStatusReport statusReport) {
        var role = statusReport.standing().office();
        return role != RaftStatusReport.RaftRole.LEADER && role != RaftStatusReport.RaftRole.LEARNER;
    }
}
