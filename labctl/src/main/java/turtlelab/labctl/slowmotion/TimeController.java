package turtlelab.labctl.slowmotion;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.IoErrors;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.daemon.RelayControlClient;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.LiveLab;

/**
 * A controller that slows a lab's clock or steps it manually. Steps return their outcome as
 * sentences, and throw {@link LabException} if they are not possible.
 */
public record TimeController(LiveLab lab) {

    private static final int DELAYS_PER_TIMEOUT = 10;
    private static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private interface Call<T> {
        T on(RelayControlClient control) throws IOException, InterruptedException;
    }

    private interface Step {
        List<String> on(ManualStepper stepper) throws IOException, InterruptedException;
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

    /** Sets the clock speed and returns once all nodes use it. */
    public void set(ClockSpeed clockSpeed) throws InterruptedException {
        if (clockSpeed == ClockSpeed.FULL && lab.faultDaemon().pace() == ClockSpeed.FULL) {
            return;
        }
        if (clockSpeed == ClockSpeed.FULL && !lab.faultDaemon().isRunning()) {
            lab.faultDaemon().ensureRunning();
            return;
        }
        var obstacle =
                new SlowMotionMessages(lab)
                        .unsupportedReason()
                        .filter(_ -> clockSpeed != ClockSpeed.FULL);
        if (obstacle.isPresent()) {
            throw refusal(obstacle.get());
        }
        call(
                control -> {
                    control.set(
                            clockSpeed,
                            clockSpeed == ClockSpeed.FULL ? Duration.ZERO : maxMessageDelay());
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
            throw refusal(
                    "time runs at normal speed: run `labctl time manual` or `labctl time 0.1x`");
        }
        return call(
                control -> {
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
    public List<String> deliver(MessageSelector selector, MessageSelector.Scope scope)
            throws InterruptedException {
        requireManual();
        return step(it -> it.deliver(selector, scope));
    }

    /** Drops the selected messages. */
    public List<String> drop(MessageSelector selector, MessageSelector.Scope scope)
            throws InterruptedException {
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

    private List<String> step(Step step) throws InterruptedException {
        return call(
                control -> {
                    try (var inspector = ClusterInspector.of(lab)) {
                        return step.on(new ManualStepper(control, inspector, lab.time()));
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
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    ("the lab's fault daemon, which controls its clock, does not respond (%s): run"
                                    + " `%s`")
                            .formatted(
                                    IoErrors.describe(e),
                                    lab.faultDaemon().isRunning()
                                            ? "labctl down && labctl up"
                                            : "labctl up"),
                    e);
        }
    }

    static LabException refusal(String sentence) {
        return LabException.refused(sentence);
    }
}
