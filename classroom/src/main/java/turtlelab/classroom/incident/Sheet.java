package turtlelab.classroom.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A builder of word-wrapped terminal lines. A command in backticks stays on one line.
 */
public final class Sheet {
    private static final int WIDEST = 88;
    private static final Pattern WORD = Pattern.compile("(?:`[^`]*`|\\S)+");

    private final int width;
    private final List<String> lines = new ArrayList<>();

    public Sheet(int width) {
        this.width = Math.min(width, WIDEST);
    }

    /** Minutes and seconds. */
    public static String clock(long millis) {
        long seconds = Math.max(0, millis) / 1000;
        return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
    }

    /**
 * Adds a line without wrapping.
 */
    public void line(String text) {
        lines.add(text);
    }

    /**
 * Adds an empty line and a heading.
 */
    public void heading(String text) {
        lines.addAll(List.of("", text));
    }

    /**
 * Adds a paragraph with a prefix and a hanging indent of the same width.
 */
    public void text(String lead, String text) {
        var line = new StringBuilder(lead);
        for (var word : WORD.matcher(text).results().map(it -> it.group()).toList()) {
            boolean isFirst = line.length() == lead.length();
            if (!isFirst && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(lead.length()));
            } else if (!isFirst) {
                line.append(' ');
            }
            line.append(word);
        }
        lines.add(line.toString());
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }
}
