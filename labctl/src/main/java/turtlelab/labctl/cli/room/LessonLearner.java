package turtlelab.labctl.cli.room;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import turtlelab.classroom.lesson.progress.Progress;
import turtlelab.classroom.room.learner.Learner;
import turtlelab.classroom.room.message.Message;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.lesson.Desk;

/**
 * An adapter that exposes this lab's lesson progress to a room.
 */
final class LessonLearner implements Learner {
    private static final int MOST_NOTICES = 3;

    private final LabOptions options;
    private final Desk desk;

    LessonLearner(LabOptions options) {
        this.options = options;
        desk = new Desk(options.folder());
    }

    @Override
    public Message.At at() {
        var version =
                Objects.requireNonNullElse(
                        getClass().getPackage().getImplementationVersion(), "development");
        return desk.progress().map(it -> at(it, version)).orElse(Message.At.nothing(version));
    }

    private static Message.At at(Progress it, String version) {
        long seconds = (Instant.now().toEpochMilli() - it.lastMet()) / 1000;
        return new Message.At(
                it.lesson(),
                it.step(),
                it.met(),
                it.attempts(),
                it.hints(),
                Math.clamp(seconds, 0, Integer.MAX_VALUE),
                version);
    }

    /**
 * Appends the message to the latest unread ones.
 */
    @Override
    public synchronized void tell(String line) {
        var lines = new ArrayList<String>();
        desk.notice().ifPresent(it -> lines.addAll(List.of(it.split(Desk.BETWEEN_NOTICES, -1))));
        lines.remove(line);
        lines.add(line);
        var latest = lines.subList(Math.max(0, lines.size() - MOST_NOTICES), lines.size());
        desk.setNotice(String.join(Desk.BETWEEN_NOTICES, latest));
    }

    @Override
    public boolean reset() {
        var home = options.folder().path().resolveSibling("");
        var words = List.of("lesson", "reset", "--lab", home.toString());
        return options.caller().call(options.session().in(home), words) == ExitCodes.OK;
    }
}
