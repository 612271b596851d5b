package turtlelab.labctl.motion;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;
import turtlelab.join.motion.Pace;
import turtlelab.labctl.lab.LiveLab;

/**
 * An event source that publishes changes of the lab clock's speed.
 */
record ClockSource(Supplier<LiveLab> lab) implements Source {

    private static final Duration LOOK = Duration.ofMillis(100);

    @Override
    public void follow(Consumer<Event> listener) throws InterruptedException {
        Event told = null;
        while (true) {
            var now = lab.get();
            var clock = clock(now);
            if (!clock.equals(told)) {
                told = clock;
                listener.accept(clock);
            }
            now.time().pause(LOOK);
        }
    }

    private static Event clock(LiveLab lab) {
        var words = new PaceWords(lab);
        var pace = lab.lodge().pace();
        var obstacle = words.obstacle().filter(_ -> pace == Pace.FULL);
        return new Event.Clock(
                pace.rate(), obstacle.isEmpty(), obstacle.orElseGet(() -> words.remark(pace)));
    }
}
