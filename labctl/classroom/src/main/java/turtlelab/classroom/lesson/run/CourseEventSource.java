package turtlelab.classroom.lesson.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.classroom.lesson.Agenda;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.BuiltInAgendas;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.base.Clock;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.ProgramLocator;

/** An event source that lists the lessons and incidents that can be started, and which lessons are done. */
public record CourseEventSource(LabFolder folder, ProgramLocator programs, ChangeSignal changes)
        implements LabEventSource {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_PACKS = 10;

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        var lessons = new ArrayList<>(listPacks(folder.path().toAbsolutePath().resolveSibling("")));
        lessons.addAll(list(BuiltInLessons.of(programs).inCourseOrder(), Optional.empty()));
        var incidents = list(BuiltInLessons.incidents(programs).sources(), Optional.empty());
        var tracks = BuiltInAgendas.listTracks().stream()
                .map(it -> new LabEvent.CourseTrack(
                        it.title(), it.lessons().stream().map(Agenda.Item::name).toList()))
                .toList();
        var store = new ProgressStore(folder);
        var waiter = new ChangeWaiter(changes, Clock.SYSTEM);
        while (true) {
            listener.accept(new LabEvent.Course(lessons, incidents, store.finished(), tracks));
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

    /** Lists the lessons of the packs in this directory, which is where a class keeps the pack of its agenda. */
    static List<LabEvent.CourseItem> listPacks(Path directory) {
        var names = Objects.requireNonNullElse(directory.toFile().list(), new String[0]);
        return Stream.of(names)
                .filter(it -> it.matches(Agenda.PACK_NAME))
                .sorted()
                .map(directory::resolve)
                .filter(Files::isRegularFile)
                .limit(MAX_PACKS)
                .flatMap(it -> listPack(it).stream())
                .toList();
    }

    private static List<LabEvent.CourseItem> listPack(Path file) {
        try {
            return list(
                    LessonCatalog.at(file).lessons().inCourseOrder(), Optional.of(String.valueOf(file.getFileName())));
        } catch (InvalidLessonException _) {
            return List.of(); // an archive of something else
        }
    }

    private static List<LabEvent.CourseItem> list(List<RawLesson> sources, Optional<String> pack) {
        return sources.stream()
                .flatMap(CourseEventSource::parse)
                .map(it -> new LabEvent.CourseItem(
                        it.name(), it.title(), it.isIncident() ? "Incidents" : it.track(), it.minutes(), pack))
                .toList();
    }
}
