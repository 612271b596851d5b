package turtlelab.labctl.cli.room;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.room.learner.RoomLearner;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.LabctlVersion;
import turtlelab.labctl.lesson.ProgressStore;

/** An adapter that exposes this lab's lesson progress to a room. */
final class LessonLearner implements RoomLearner {
    private static final int MAX_NOTICES = 3;

    private final LabOptions options;
    private final ProgressStore store;

    LessonLearner(LabOptions options) {
        this.options = options;
        store = new ProgressStore(options.folder());
    }

    @Override
    public SeatMessage.At progress() {
        var version = LabctlVersion.get();
        return store.progress()
                .map(it -> progress(it, version))
                .orElse(SeatMessage.At.nothing(version));
    }

    private static SeatMessage.At progress(LessonProgress it, String version) {
        long seconds = (Instant.now().toEpochMilli() - it.lastMet()) / 1000;
        return new SeatMessage.At(
                it.lesson(),
                it.step(),
                it.met(),
                it.attempts(),
                it.hints(),
                Math.clamp(seconds, 0, Integer.MAX_VALUE),
                version);
    }

    /** Appends the message to the latest unread ones. */
    @Override
    public synchronized void show(String line) {
        var lines = new ArrayList<String>();
        store.notice()
                .ifPresent(
                        it -> lines.addAll(List.of(it.split(ProgressStore.NOTICE_SEPARATOR, -1))));
        lines.remove(line);
        lines.add(line);
        var latest = lines.subList(Math.max(0, lines.size() - MAX_NOTICES), lines.size());
        store.setNotice(String.join(ProgressStore.NOTICE_SEPARATOR, latest));
    }

    @Override
    public boolean reset() {
        var home = options.folder().path().resolveSibling("");
        var args = List.of("lesson", "reset", "--lab", home.toString());
        return options.invoker().call(options.session().in(home), args) == ExitCodes.OK;
    }
}
