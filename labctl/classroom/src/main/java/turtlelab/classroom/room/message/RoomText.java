package turtlelab.classroom.room.message;

import turtlelab.classroom.web.WebException;
import turtlelab.common.text.Printable;

/** Length limits and escaping for the text that users type into a room. */
public final class RoomText {
    private RoomText() {}

    /**
     * Strips the text and checks its length.
     *
     * @param what its name in the error
     * @throws WebException if it is too long
     */
    public static String atMost(int max, String what, String text) {
        var stripped = text.strip();
        int length = stripped.codePointCount(0, stripped.length());
        if (length > max) {
            throw new WebException(400, "%s has %d characters: shorten it to %d".formatted(what, length, max));
        }
        return stripped;
    }

    /** Escapes control and bidirectional characters, giving one printable line. */
    public static String escape(String text) {
        return Printable.escaped(text);
    }
}
