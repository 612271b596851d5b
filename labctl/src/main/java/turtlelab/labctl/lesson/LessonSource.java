package turtlelab.labctl.lesson;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;
import turtlelab.classroom.lesson.format.BadLesson;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;

/**
 * An event source that publishes the learner's progress every second.
 */
public final class LessonSource implements Source {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Desk desk;
    private final Tutor tutor;

    public LessonSource(LabFolder folder, Supplier<Optional<LiveLab>> lab) {
        desk = new Desk(folder);
        tutor = new Tutor(folder, lab, Programs.ofThisMachine(System.getenv()));
    }

    @Override
    public void follow(Consumer<Event> listener) throws InterruptedException {
        while (true) {
            look().ifPresent(listener);
            Clock.SYSTEM.pause(PAUSE);
        }
    }

    private Optional<Event> look() throws InterruptedException {
        try {
            return Optional.of(
                    tutor.look().map(it -> it.event(desk.notice())).orElseGet(this::none));
        } catch (BadLesson | LabFailure | UncheckedIOException _) {
            return Optional.empty(); // a lesson or a lab is being replaced concurrently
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
