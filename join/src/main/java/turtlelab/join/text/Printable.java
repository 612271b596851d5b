package turtlelab.join.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Others' text on its way to a terminal, which must not take any of it for a command. */
public final class Printable {
    /** Controls, marks that turn the direction, line ends; the joiners of words and emoji stay. */
    private static final Pattern UNSEEN =
            Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\\x{200c}\\x{200d}]]");

    private Printable() {}

    /** One line, with a question mark for each such character. */
    public static String line(String text) {
        return line(text, "?");
    }

    /** The same with another text in their place. */
    public static String line(String text, String instead) {
        return UNSEEN.matcher(text).replaceAll(Matcher.quoteReplacement(instead));
    }

    /** The same with their numbers in their place, as Java and JSON spell them. */
    public static String spelt(String text) {
        return UNSEEN.matcher(text).replaceAll(it -> Matcher.quoteReplacement(numbers(it.group())));
    }

    private static String numbers(String unseen) {
        return unseen.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
    }
}
