package turtlelab.common.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A sanitizer for untrusted text, so that a terminal interprets none of it as a control sequence.
 */
public final class Printable {
    /** Control, direction and line-break characters; joiners in words and emoji are kept. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\\x{200c}\\x{200d}]]");

    private Printable() {}

    /** One line, with a question mark for each such character. */
    public static String line(String text) {
        return line(text, "?");
    }

    /** One line, with the given replacement for each such character. */
    public static String line(String text, String replacement) {
        return UNPRINTABLE.matcher(text).replaceAll(Matcher.quoteReplacement(replacement));
    }

    /** Replaces each such character by its Unicode escape, as in Java and JSON. */
    public static String escaped(String text) {
        return UNPRINTABLE.matcher(text).replaceAll(it -> Matcher.quoteReplacement(unicodeEscapes(it.group())));
    }

    private static String unicodeEscapes(String characters) {
        return characters.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
    }
}
