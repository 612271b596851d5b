package turtlelab.classroom.room.learner;

import java.io.IOException;
import java.io.UncheckedIOException;
import turtlelab.classroom.room.message.Notice;
import turtlelab.classroom.room.message.Words;
import turtlelab.classroom.web.Refusal;

/**
 * A listener that handles each teacher's notice once, as far as the learner has consented.
 */
final class Listener {
    // The learner reads these as the teacher's words.
    private static final String ASKED = "Please restart this lesson: `labctl lesson reset`.";
    private static final String DONE = "I have reset this lesson for you.";
    private static final String FAILED =
            "I could not reset this lesson for you. Please try `labctl lesson reset`.";

    private final Line line;
    private final Learner learner;
    private final boolean mayReset;
    private long last;

    Listener(Line line, Learner learner, boolean mayReset) {
        this.line = line;
        this.learner = learner;
        this.mayReset = mayReset;
    }

    /**
 * Polls once; returns whether the room responded.
 */
    boolean listen() {
        try {
            line.listen(last).forEach(this::take);
            return true;
        } catch (IOException | Refusal _) { // the next report finds out what it means
            return false;
        } catch (UncheckedIOException _) { // a full disk loses this notice, and not the next
            return true;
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

    /**
 * Ignored if the learner has moved on to another lesson.
 */
    private void reset(String lesson) {
        if (!lesson.isEmpty() && lesson.equals(learner.at().lesson())) {
            learner.tell(!mayReset ? ASKED : learner.reset() ? DONE : FAILED);
        }
    }
}
