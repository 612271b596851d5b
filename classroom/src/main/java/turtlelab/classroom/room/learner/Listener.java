package turtlelab.classroom.room.learner;

import java.io.IOException;
import turtlelab.classroom.room.message.Notice;
import turtlelab.classroom.room.message.Words;
import turtlelab.classroom.web.Refusal;

/** Takes the teacher's notices, each once, and does what the learner has agreed to. */
final class Listener {
    private static final String ASKED =
            "The teacher asks you to begin this lesson anew. If you agree: `labctl lesson reset`";
    private static final String DONE = "The teacher has reset this lesson.";
    private static final String FAILED =
            "The teacher tried to reset this lesson, and it failed. Try `labctl lesson reset`";

    private final Line line;
    private final Learner learner;
    private final boolean mayReset;
    private long last;

    Listener(Line line, Learner learner, boolean mayReset) {
        this.line = line;
        this.learner = learner;
        this.mayReset = mayReset;
    }

    /** Waits once; returns whether the room has answered. */
    boolean listen() {
        try {
            line.listen(last).forEach(this::take);
            return true;
        } catch (IOException | Refusal _) { // the next report finds out what it means
            return false;
        }
    }

    private void take(Notice notice) {
        if (notice.number() <= last) {
            return;
        }
        last = notice.number();
        switch (notice.kind()) {
            case SAY -> learner.tell(Words.visible(notice.text()));
            case RESET -> reset(notice.text());
        }
    }

    /** Not a lesson that the learner has gone on to meanwhile. */
    private void reset(String lesson) {
        if (!lesson.isEmpty() && lesson.equals(learner.at().lesson())) {
            learner.tell(!mayReset ? ASKED : learner.reset() ? DONE : FAILED);
        }
    }
}
