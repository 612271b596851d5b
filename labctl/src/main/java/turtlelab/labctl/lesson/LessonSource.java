package turtlelab.labctl.lesson;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;

/** An event source that publishes the learner's progress every second. */
public final class LessonSource implements LabEventSource {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ProgressStore store;
    private final LessonChecker checker;

    public LessonSource(LabFolder folder, Supplier<Optional<LiveLab>> lab) {
        store = new ProgressStore(folder);
        checker = new LessonChecker(folder, lab, ProgramLocator.ofThisMachine(System.getenv()));
    }

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        while (true) {
            poll().ifPresent(listener);
            Clock.SYSTEM.pause(POLL_INTERVAL);
        }
    }

    private Optional<LabEvent> poll() throws InterruptedException {
        try {
            return Optional.of(
                    checker.check().map(it -> it.event(store.notice())).orElseGet(this::none));
        } catch (InvalidLessonException | LabException | UncheckedIOException _) {
            return Optional.empty(); // a lesson or a lab is being replaced concurrently
        }
    }

    private LabEvent.Lesson none() {
        return new LabEvent.Lesson(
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
                store.notice());
    }
}
