package turtlelab.classroom.lesson.format;

import java.util.Collection;
import turtlelab.common.base.Spelling;

/** Thrown for an invalid lesson or pack; the message names the file, the line and the fix. */
public final class InvalidLessonException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidLessonException(String message) {
        super(message);
    }

    InvalidLessonException(String file, int line, String what) {
        super("%s:%d: %s".formatted(file, Math.max(1, line), what));
    }

    /** Formats an error about an unknown word, with the nearest known one. */
    public static String unknown(String kind, String word, Collection<String> known) {
        return "'%s' is not a known %s: %s"
                .formatted(
                        word,
                        kind,
                        Spelling.nearest(word, known)
                                .map("did you mean '%s'?"::formatted)
                                .orElse("use " + String.join(", ", known)));
    }
}
