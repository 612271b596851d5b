package turtlelab.classroom.room.message;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.classroom.web.Refusal;

/** What people type into a room: bounded when it comes in, harmless where it is shown. */
public final class Words {
    /** Controls, marks of direction and the like. Joiners stay, which some scripts need. */
    private static final Pattern UNSEEN =
            Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\\x{200c}\\x{200d}]]");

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
        return UNSEEN.matcher(text).replaceAll(it -> Matcher.quoteReplacement(spelt(it.group())));
    }

    private static String spelt(String unseen) {
        return unseen.chars()
                .mapToObj(it -> String.format(Locale.ROOT, "\\u%04x", it))
                .collect(Collectors.joining());
    }
}
