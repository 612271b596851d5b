package turtlelab.classroom.slowmotion;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.lab.LiveLab;

/** An event source that publishes changes of the lab clock's speed. */
record ClockSource(Supplier<LiveLab> lab, ChangeSignal changes) implements LabEventSource {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        var waiter = new ChangeWaiter(changes, lab.get().time());
        LabEvent last = null;
        while (true) {
            var clock = clock(lab.get());
            if (!clock.equals(last)) {
                last = clock;
                listener.accept(clock);
            }
            waiter.await(MIN_INTERVAL, ChangeWaiter.RESYNC_INTERVAL);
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
