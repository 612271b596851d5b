package turtlelab.labctl.teach.lesson;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.base.Clock;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.ProgramLocator;

/** An event source that lists the built-in lessons and incidents, and which lessons are done. */
public record CourseSource(LabFolder folder, ProgramLocator programs, ChangeSignal changes) implements LabEventSource {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        var lessons = list(BuiltInLessons.of(programs));
        var incidents = list(BuiltInLessons.incidents(programs));
        var store = new ProgressStore(folder);
        var waiter = new ChangeWaiter(changes, Clock.SYSTEM);
        while (true) {
            listener.accept(new LabEvent.Course(lessons, incidents, store.finished()));
            waiter.await(MIN_INTERVAL, ChangeWaiter.RESYNC_INTERVAL);
        }
    }

    private static Stream<Lesson> parse(RawLesson raw) {
        try {
            return Stream.of(raw.isIncident() ? raw.parseIncident().lesson() : raw.parse());
        } catch (InvalidLessonException _) {
            return Stream.empty(); // edited in a checkout; `labctl lesson list` names the mistake
        }
    }

    private static List<LabEvent.CourseItem> list(LessonCatalog catalog) {
        return catalog.sources().stream()
                .flatMap(CourseSource::parse)
                .map(it -> new LabEvent.CourseItem(
                        it.name(), it.title(), it.isIncident() ? "Incidents" : it.track(), it.minutes()))
                .toList();
    }
}
