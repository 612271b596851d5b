package turtlelab.labctl.slowmotion;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.lab.LiveLab;

/** An event source that publishes changes of the lab clock's speed. */
record ClockSource(Supplier<LiveLab> lab) implements LabEventSource {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        LabEvent last = null;
        while (true) {
            var now = lab.get();
            var clock = clock(now);
            if (!clock.equals(last)) {
                last = clock;
                listener.accept(clock);
            }
            now.time().pause(POLL_INTERVAL);
        }
    }

    private static LabEvent clock(LiveLab lab) {
        var messages = new SlowMotionMessages(lab);
        var clockSpeed = lab.faultDaemon().pace();
        Optional<String> obstacle = clockSpeed == ClockSpeed.FULL ? messages.unsupportedReason() : Optional.empty();
        return new LabEvent.Clock(
                clockSpeed.rate(), obstacle.isEmpty(), obstacle.orElseGet(() -> messages.details(clockSpeed)));
    }
}
