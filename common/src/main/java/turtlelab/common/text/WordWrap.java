package turtlelab.common.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Word wrapping for terminals. */
public final class WordWrap {
    private static final Pattern WORD = Pattern.compile("(?:`[^`]*`|\\S)+");

    private WordWrap() {}

    /** A command in backticks is one word, so that it stays on one line. */
    public static List<String> words(String text) {
        return WORD.matcher(text).results().map(it -> it.group()).toList();
    }

    /** Wraps after the prefix, with a hanging indent of the same width. */
    public static List<String> lines(String prefix, List<String> words, int width) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder(prefix);
        for (var word : words) {
            if (line.length() > prefix.length() && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(prefix.length()));
            }
            line.append(line.length() > prefix.length() ? " " : "").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
