package turtlelab.labctl.slowmotion;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.IoErrors;
import turtlelab.common.labclock.ClockSpeed;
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
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(10);

    /** Time for a node to sync what it received and for its response to reach the relay. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(100);

    private interface Call<T> {
        T on(RelayControlClient control) throws IOException, InterruptedException;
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
        requireManual();
        return call(
                control -> {
                    try (var inspector = ClusterInspector.of(lab)) {
                        return deliver(control, find(control, number), inspector);
                    }
                });
    }

    private List<String> deliver(
            RelayControlClient control, MessageEvent message, ClusterInspector inspector)
            throws IOException, InterruptedException {
        var before = inspector.poll();
        if (!control.deliverHeld(message.number())) {
            throw notHeld(message.number());
        }
        var deadline = Deadline.in(DELIVERY_TIMEOUT, lab.time());
        while (isPending(control, message) && !deadline.isOver()) {
            lab.time().pause(POLL_INTERVAL);
        }
        lab.time().pause(SETTLE_TIME);
        var after = inspector.poll();
        return Stream.of(
                        List.of(
                                "Message "
                                        + SlowMotionMessages.describe(message)
                                        + " was delivered"),
                        RaftStatusDiff.ofRoles(before, after),
                        RaftStatusDiff.ofLogs(before, after))
                .flatMap(List::stream)
                .map(it -> it + ".")
                .toList();
    }

    private static boolean isPending(RelayControlClient control, MessageEvent message)
            throws IOException {
        return control.state().messages().stream().anyMatch(it -> it.number() == message.number());
    }

    /** Drops this message. */
    public List<String> dropHeld(long number) throws InterruptedException {
        requireManual();
        return call(
                control -> {
                    var message = find(control, Optional.of(number));
                    if (!control.dropHeld(number)) {
                        throw notHeld(number);
                    }
                    return List.of(
                            "Message " + SlowMotionMessages.describe(message) + " was dropped.");
                });
    }

    private static MessageEvent find(RelayControlClient control, Optional<Long> number)
            throws IOException {
        return control.state().held().stream()
                .filter(it -> number.isEmpty() || number.get() == it.number())
                .findFirst()
                .orElseThrow(
                        () ->
                                number.isPresent()
                                        ? notHeld(number.get())
                                        : refusal("no message is held: run `labctl time next`"));
    }

    private void requireManual() {
        if (lab.faultDaemon().pace() != ClockSpeed.HAND) {
            throw refusal("messages are held only while time is paused: run `labctl time manual`");
        }
    }

    private <T> T call(Call<T> call) throws InterruptedException {
        try (var control = new RelayControlClient(lab.faultDaemon())) {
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

    private static LabException notHeld(long number) {
        return refusal("no message %d is held: `labctl time` lists them".formatted(number));
    }

    private static LabException refusal(String sentence) {
        return new LabException(LabException.Kind.REFUSED, sentence);
    }
}
