package turtlelab.classroom.lesson.format;

import java.util.Collection;
import turtlelab.join.base.Spelling;

/** A lesson or a pack that cannot be used; the message names the file, the line and the cure. */
public final class BadLesson extends RuntimeException {
    private static final long serialVersionUID = 1;

    BadLesson(String message) {
        super(message);
    }

    BadLesson(String file, int line, String what) {
        super("%s:%d: %s".formatted(file, Math.max(1, line), what));
    }

    /** That this word is none of those, and which of them is nearest. */
    static String unknown(String kind, String word, Collection<String> known) {
        return "'%s' is no %s: %s"
                .formatted(
                        word,
                        kind,
                        Spelling.nearest(word, known)
                                .map("did you mean '%s'?"::formatted)
                                .orElse("use " + String.join(", ", known)));
    }
}
