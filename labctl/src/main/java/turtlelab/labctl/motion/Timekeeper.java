package turtlelab.labctl.motion;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.Reason;
import turtlelab.join.motion.Pace;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.relay.Passing;
import turtlelab.labctl.warden.GateLine;

/**
 * A controller that slows a lab's clock or steps it manually. Steps return their outcome as sentences, and throw {@link LabFailure} if they are not possible.
 */
public record Timekeeper(LiveLab lab) {

    private static final int WALKS_PER_TIMEOUT = 10;
    private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration GLANCE = Duration.ofMillis(20);
    private static final Duration ARRIVAL = Duration.ofSeconds(10);

    /**
 * Time for a node to sync what it received and for its response to reach the relay.
 */
    private static final Duration ECHO = Duration.ofMillis(100);

    private interface Call<T> {
        T on(GateLine gate) throws IOException, InterruptedException;
    }

    /** The messages that are held, the oldest first. */
    public List<Passing> held() throws InterruptedException {
        return lab.lodge().pace() == Pace.HAND ? call(gate -> gate.state().held()) : List.of();
    }

    /**
 * Sets the clock speed and returns once all nodes use it.
 */
    public void set(Pace pace) throws InterruptedException {
        if (pace == Pace.FULL && lab.lodge().pace() == Pace.FULL) {
            return;
        }
        if (pace == Pace.FULL && !lab.lodge().isManned()) {
            lab.lodge().summon();
            return;
        }
        var obstacle = new PaceWords(lab).obstacle().filter(_ -> pace != Pace.FULL);
        if (obstacle.isPresent()) {
            throw refusal(obstacle.get());
        }
        call(
                gate -> {
                    gate.set(pace, pace == Pace.FULL ? Duration.ZERO : longestWalk());
                    return pace;
                });
    }

    private Duration longestWalk() throws IOException {
        try (var lenses = Lenses.of(lab)) {
            return lenses.ofFollowers().values().stream()
                    .map(it -> Duration.ofNanos(it.timing().election()))
                    .min(Comparator.naturalOrder())
                    .orElse(USUAL_TIMEOUT)
                    .dividedBy(WALKS_PER_TIMEOUT);
        }
    }

    /**
 * Advances time to the next event.
 */
    public List<String> next() throws InterruptedException {
        if (lab.lodge().pace() == Pace.FULL) {
            throw refusal("time runs at normal speed: run `labctl time manual` or `labctl time 0.1x`");
        }
        return call(
                gate -> {
                    try (var lenses = Lenses.of(lab)) {
                        return List.of(new Leap(gate, lenses::look, lab.time()).make());
                    }
                });
    }

    /**
 * Delivers this message, or else the oldest; returns when it has arrived.
 */
    public List<String> go(Optional<Long> number) throws InterruptedException {
        requireHand();
        return call(
                gate -> {
                    try (var lenses = Lenses.of(lab)) {
                        return deliver(gate, find(gate, number), lenses);
                    }
                });
    }

    private List<String> deliver(GateLine gate, Passing message, Lenses lenses)
            throws IOException, InterruptedException {
        var before = lenses.look();
        if (!gate.go(message.number())) {
            throw notHeld(message.number());
        }
        var deadline = Deadline.in(ARRIVAL, lab.time());
        while (waits(gate, message) && !deadline.isOver()) {
            lab.time().pause(GLANCE);
        }
        lab.time().pause(ECHO);
        var after = lenses.look();
        return Stream.of(
                        List.of("Message " + PaceWords.describe(message) + " was delivered"),
                        Changes.ofRoles(before, after),
                        Changes.ofLogs(before, after))
                .flatMap(List::stream)
                .map(it -> it + ".")
                .toList();
    }

    private static boolean waits(GateLine gate, Passing message) throws IOException {
        return gate.state().messages().stream().anyMatch(it -> it.number() == message.number());
    }

    /**
 * Drops this message.
 */
    public List<String> lose(long number) throws InterruptedException {
        requireHand();
        return call(
                gate -> {
                    var message = find(gate, Optional.of(number));
                    if (!gate.lose(number)) {
                        throw notHeld(number);
                    }
                    return List.of("Message " + PaceWords.describe(message) + " was dropped.");
                });
    }

    private static Passing find(GateLine gate, Optional<Long> number) throws IOException {
        return gate.state().held().stream()
                .filter(it -> number.isEmpty() || number.get() == it.number())
                .findFirst()
                .orElseThrow(
                        () ->
                                number.isPresent()
                                        ? notHeld(number.get())
                                        : refusal("no message is held: run `labctl time next`"));
    }

    private void requireHand() {
        if (lab.lodge().pace() != Pace.HAND) {
            throw refusal("messages are held only while time is paused: run `labctl time manual`");
        }
    }

    private <T> T call(Call<T> call) throws InterruptedException {
        try (var gate = new GateLine(lab.lodge())) {
            return call.on(gate);
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "the lab's fault daemon, which controls its clock, does not respond (%s): run `%s`"
                            .formatted(
                                    Reason.of(e),
                                    lab.lodge().isManned()
                                            ? "labctl down && labctl up"
                                            : "labctl up"),
                    e);
        }
    }

    private static LabFailure notHeld(long number) {
        return refusal("no message %d is held: `labctl time` lists them".formatted(number));
    }

    private static LabFailure refusal(String sentence) {
        return new LabFailure(LabFailure.Kind.REFUSED, sentence);
    }
}
