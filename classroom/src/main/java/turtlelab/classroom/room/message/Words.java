package turtlelab.classroom.room.message;

import turtlelab.classroom.web.Refusal;
import turtlelab.join.text.Printable;

/**
 * Length limits and escaping for the text that users type into a room.
 */
public final class Words {
    private Words() {}

    /**
 * Strips the text and checks its length.
 * @param what its name in the error
 * @throws Refusal if it is too long
 */
    public static String atMost(int most, String what, String text) {
        var stripped = text.strip();
        int length = stripped.codePointCount(0, stripped.length());
        if (length > most) {
            throw new Refusal(
                    400, "%s has %d characters: shorten it to %d".formatted(what, length, most));
        }
        return stripped;
    }

    /**
 * Escapes control and bidirectional characters, giving one printable line.
 */
    public static String visible(String text) {
        return Printable.spelt(text);
    }
}
