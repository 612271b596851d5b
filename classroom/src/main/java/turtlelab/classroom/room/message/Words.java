package turtlelab.classroom.room.message;

import turtlelab.classroom.web.Refusal;
import turtlelab.join.text.Printable;

/** What people type into a room: bounded when it comes in, harmless where it is shown. */
public final class Words {
    private Words() {}

    /**
     * The text without the space around it.
     *
     * @param what names it in the refusal
     * @throws Refusal when it has more characters than this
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

    /** One line that cannot steer a terminal or turn its neighbours round. */
    public static String visible(String text) {
        return Printable.spelt(text);
    }
}
