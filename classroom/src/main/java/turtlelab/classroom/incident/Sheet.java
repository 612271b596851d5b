package turtlelab.classroom.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Lines for a terminal, broken between words. A command in backticks stays on one line. */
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

    /** A line as it is. */
    public void line(String text) {
        lines.add(text);
    }

    /** An empty line, and one that names what follows. */
    public void heading(String text) {
        lines.addAll(List.of("", text));
    }

    /** A text whose first line begins with the lead, and whose others are indented as far. */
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
