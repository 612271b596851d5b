package turtlelab.labctl.lesson;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;
import turtlelab.join.base.Clock;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

/** Tells each second where the learner is. */
public final class LessonSource implements Source {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Desk desk;
    private final Supplier<Optional<LiveLab>> lab;

    public LessonSource(LabFolder folder, Supplier<Optional<LiveLab>> lab) {
        this.desk = new Desk(folder);
        this.lab = lab;
    }

    @Override
    public void follow(Consumer<Event> listener) throws InterruptedException {
        while (true) {
            listener.accept(none());
            lab.get().map(LiveLab::time).orElse(Clock.SYSTEM).pause(PAUSE);
        }
    }

    private Event.Lesson none() {
        return new Event.Lesson(
                "",
                "",
                "",
                0,
                0,
                "",
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                desk.notice());
    }
}
