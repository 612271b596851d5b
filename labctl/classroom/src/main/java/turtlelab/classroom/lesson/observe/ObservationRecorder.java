package turtlelab.classroom.lesson.observe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.LessonObservation;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.Clock;
import turtlelab.common.base.LockFile;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LiveLab;

/**
 * A recorder of the lab's state, and of the requests served since the last observation. Requests
 * are paired with the state that is observed after them. So labctl also records before each of its
 * commands, and processes take turns.
 */
public record ObservationRecorder(ProgressStore store, Supplier<Optional<LiveLab>> lab, Lesson lesson) {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Records the pending events, and returns the state.
     *
     * @param measures whether to time a write
     */
    public ObservedLab observe(boolean measures) throws InterruptedException {
        return withNewLines(lines -> record(lines, measures));
    }

    /** Records the pending requests, before a command changes the state. */
    public void flush() throws InterruptedException {
        if (lesson.gradesRequests()) {
            var _ = withNewLines(lines ->
                    lines.requests().isEmpty() && logged(lines).isEmpty() ? ObservedLab.NOTHING : record(lines, false));
        }
    }

    private ObservedLab record(NodeLogReader.NewLines lines, boolean measures) throws InterruptedException {
        long at = FaultStore.now();
        var live = lab.get();
        var state = live.isEmpty()
                ? ObservedLab.NOTHING
                : new LabObserver(live.get(), lesson, store.scratch()).observe(measures);
        lines.requests().forEach(it -> store.history().add(LessonObservation.of(at, it, state.unmeasured())));
        var logged = logged(lines);
        if (!logged.isEmpty()) {
            store.history().add(LessonObservation.of(at, state.unmeasured().with(logged)));
        }
        return state;
    }

    private Map<String, String> logged(NodeLogReader.NewLines lines) {
        return lines.facts(lesson.values(CheckKeyword.LOGGED));
    }

    private ObservedLab withNewLines(NodeLogReader.LinesHandler<ObservedLab> handler) throws InterruptedException {
        boolean needsLogs = lesson.gradesRequests() || lesson.checks(CheckKeyword.LOGGED);
        var live = lab.get();
        if (!needsLogs || live.isEmpty()) {
            return handler.handle(NodeLogReader.NewLines.NONE);
        }
        var cursors = store.logCursors();
        var file = cursors.resolveSibling("observing");
        // The holder may be suspended. Without the lock, a request is at worst recorded twice.
        try (var _ = LockFile.tryAcquire(file, LOCK_TIMEOUT, Clock.SYSTEM).orElse(null)) {
            return new NodeLogReader(cursors).read(live.get(), handler);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
