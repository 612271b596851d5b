package turtlelab.classroom.slowmotion;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.IoErrors;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.LiveLab;

/**
 * A controller that slows a lab's clock or steps it manually. Steps return their outcome as
 * sentences, and throw {@link LabException} if they are not possible.
 *
 * @param isVisible whether a delivered message travels long enough for a view to show it
 */
public record TimeController(LiveLab lab, boolean isVisible) {

    private static final int DELAYS_PER_TIMEOUT = 10;
    private static final Duration PRE_VOTE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration ELECTION_POLL = Duration.ofMillis(200);
    private static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofSeconds(1);

    public TimeController(LiveLab lab) {
        this(lab, true);
    }

    private interface Call<T> {
        T on(RelayControlClient control) throws IOException, InterruptedException;
    }

    private interface Step<T> {
        T on(ManualStepper stepper) throws IOException, InterruptedException;
    }

    /** The Raft state of the running nodes by name; empty in a lab without slow motion. */
    public Map<String, RaftStatusReport> nodes() {
        if (new SlowMotionMessages(lab).unsupportedReason().isPresent()) {
            return Map.of();
        }
        try (var inspector = ClusterInspector.of(lab)) {
            return inspector.pollWithEntries();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The messages that are held, the oldest first. */
    public List<MessageEvent> held() throws InterruptedException {
        return lab.faultDaemon().pace() == ClockSpeed.HAND
                ? call(control -> control.state().held())
                : List.of();
    }

    /** The messages that are held, or delivered but still on their way. */
    public List<MessageEvent> inTransit() throws InterruptedException {
        return call(control -> control.state().messages());
    }

    /** Sets the clock speed and returns once all nodes use it. */
    public void set(ClockSpeed clockSpeed) throws InterruptedException {
        if (clockSpeed == ClockSpeed.FULL && lab.faultDaemon().pace() == ClockSpeed.FULL) {
            return;
        }
        if (clockSpeed == ClockSpeed.FULL && !lab.faultDaemon().isRunning()) {
            lab.faultDaemon().ensureRunning();
            return;
        }
        var obstacle = new SlowMotionMessages(lab).unsupportedReason();
        if (clockSpeed != ClockSpeed.FULL && obstacle.isPresent()) {
            throw refusal(obstacle.get());
        }
        if (clockSpeed != ClockSpeed.HAND) {
            recordMove(Move.Kind.RESUME, List.of(), "");
        }
        call(control -> {
            control.set(clockSpeed, clockSpeed == ClockSpeed.FULL ? Duration.ZERO : maxMessageDelay());
            return clockSpeed;
        });
    }

    private Duration maxMessageDelay() throws IOException {
        try (var inspector = ClusterInspector.of(lab)) {
            return inspector.requireSharedClock().values().stream()
                    .map(it -> Duration.ofNanos(it.timing().election()))
                    .min(Comparator.naturalOrder())
                    .orElse(DEFAULT_ELECTION_TIMEOUT)
                    .dividedBy(DELAYS_PER_TIMEOUT);
        }
    }

    /** Advances time to the next event. */
    public List<String> next() throws InterruptedException {
        if (lab.faultDaemon().pace() == ClockSpeed.FULL) {
            throw refusal("time runs at normal speed: run `labctl time manual` or `labctl time 0.1x`");
        }
        recordMove(Move.Kind.NEXT, List.of(), "");
        return call(control -> {
            try (var inspector = ClusterInspector.of(lab)) {
                return List.of(new FastForward(control, inspector::poll, lab.time()).run());
            }
        });
    }

    /** Delivers this message, or else the oldest; returns when it has arrived. */
    public List<String> deliverHeld(Optional<Long> number) throws InterruptedException {
        return deliver(MessageSelector.of(number), MessageSelector.Scope.OLDEST);
    }

    /** Delivers the selected messages, to each node the oldest first. */
    public List<String> deliver(MessageSelector selector, MessageSelector.Scope scope) throws InterruptedException {
        requireManual();
        return step(it -> it.deliver(selector, scope));
    }

    /** Drops the selected messages. */
    public List<String> drop(MessageSelector selector, MessageSelector.Scope scope) throws InterruptedException {
        requireManual();
        return step(it -> it.drop(selector, scope));
    }

    /** Lets the election timers of these nodes expire now, at any speed. */
    public List<String> expireTimers(List<NodeSpec> nodes) throws InterruptedException {
        var obstacle = new SlowMotionMessages(lab).unsupportedReason();
        if (obstacle.isPresent()) {
            throw refusal(obstacle.get());
        }
        return step(it -> it.expireTimers(nodes.stream().map(NodeSpec::name).toList()));
    }

    /** Notes a move that is about to be made, if the lab logs its moves. */
    public void recordMove(Move.Kind kind, List<String> words, String input) throws InterruptedException {
        if (new MoveLog(lab.folder().moves()).isEnabled()) {
            var _ = step(it -> {
                it.record(kind, words, input);
                return words;
            });
        }
    }

    /** The state of each running node, as far as two runs of the same moves share it. */
    public Map<String, NodeSummary> summarize() throws InterruptedException {
        return step(ManualStepper::summarize);
    }

    /**
     * Lets this node win the first election of a cluster that was started while time was paused,
     * and resumes time. Meanwhile time is too slow for any other timer to expire.
     */
    public void electFirst(String node, Duration timeout) throws InterruptedException {
        var deadline = Deadline.in(timeout, lab.time());
        var _ = deadline.await(
                ELECTION_POLL,
                () -> Files.exists(new LabSocket(lab.faultDaemon().path()).file()));
        call(control -> {
            control.set(ClockSpeed.HUNDREDTH, Duration.ZERO);
            var retry = Deadline.in(Duration.ZERO, lab.time());
            while (!deadline.isOver() && !campaign(node, retry.isOver())) {
                if (retry.isOver()) {
                    retry = Deadline.in(PRE_VOTE_INTERVAL, lab.time());
                }
                lab.time().pause(ELECTION_POLL);
            }
            control.set(ClockSpeed.FULL, Duration.ZERO);
            return node;
        });
    }

    /**
     * Returns whether it leads. A lost pre-vote is repeated, but seldom: if its responses arrive
     * just before the timer expires, a term is skipped.
     */
    private boolean campaign(String node, boolean mayRepeat) {
        try (var inspector = ClusterInspector.of(lab)) {
            var role = Optional.ofNullable(inspector.poll().get(node))
                    .map(it -> it.standing().office())
                    .orElse(RaftStatusReport.RaftRole.CANDIDATE);
            if (role == RaftStatusReport.RaftRole.FOLLOWER || (mayRepeat && role == RaftStatusReport.RaftRole.ASKING)) {
                var _ = inspector.expireTimer(node);
            }
            return role == RaftStatusReport.RaftRole.LEADER;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T> T step(Step<T> step) throws InterruptedException {
        return call(control -> {
            try (var inspector = ClusterInspector.of(lab)) {
                return step.on(new ManualStepper(
                        control, inspector, lab.time(), new MoveLog(lab.folder().moves()), isVisible));
            }
        });
    }

    private void requireManual() {
        if (lab.faultDaemon().pace() != ClockSpeed.HAND) {
            throw refusal("messages are held only while time is paused: run `labctl time manual`");
        }
    }

    private <T> T call(Call<T> call) throws InterruptedException {
        try (var control = new RelayControlClient(lab.faultDaemon())) {
            // The daemon waits only briefly for a first request, and a call may ask nodes first.
            var _ = control.state();
            return call.on(control);
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            var daemon = lab.faultDaemon().process();
            var kill =
                    daemon.map(it -> "`kill -9 %d`, then ".formatted(it.pid())).orElse("");
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "the lab's fault daemon, which controls its clock, does not respond (%s): run %s`labctl up`"
                            .formatted(IoErrors.describe(e), kill),
                    e);
        }
    }

    static LabException refusal(String sentence) {
        return LabException.refused(sentence);
    }
}
