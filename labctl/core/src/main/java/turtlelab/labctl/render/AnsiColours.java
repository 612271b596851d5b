package turtlelab.labctl.render;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A highlighter for keywords; apply it after all column widths have been computed. */
public final class AnsiColours {

    private static final Pattern WORD = Pattern.compile("\\b[a-z]+\\b");

    private AnsiColours() {}

    /** The colours that every terminal supports. */
    public enum Colour {
        RED("31"),
        GREEN("32"),
        YELLOW("33");

        private final String code;

        Colour(String code) {
            this.code = code;
        }

        private String paint(String word) {
            return "\033[" + code + "m" + word + "\033[0m";
        }
    }

    /** The same lines with these words in their colours. */
    public static List<String> paint(List<String> lines, Map<String, Colour> colours) {
        return lines.stream().map(line -> paint(line, colours)).toList();
    }

    private static String paint(String line, Map<String, Colour> colours) {
        return WORD.matcher(line).replaceAll(word -> {
            var colour = colours.get(word.group());
            return colour == null ? word.group() : colour.paint(word.group());
        });
    }
}
