package turtlelab.classroom.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import turtlelab.common.text.WordWrap;

/** A builder of word-wrapped terminal lines. A command in backticks stays on one line. */
public final class WrappedText {
    /** The width for a reader that wraps each paragraph itself. */
    public static final int UNWRAPPED = 1_000_000;

    private static final int MAX_WIDTH = 88;

    private final int width;
    private final List<String> lines = new ArrayList<>();

    public WrappedText(int width) {
        this.width = width == UNWRAPPED ? width : Math.min(width, MAX_WIDTH);
    }

    /** Minutes and seconds. */
    public static String clock(long millis) {
        long seconds = Math.max(0, millis) / 1000;
        return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
    }

    /** Adds a line without wrapping. */
    public void line(String text) {
        lines.add(text);
    }

    /** Adds an empty line and a heading. */
    public void heading(String text) {
        lines.addAll(List.of("", text));
    }

    /** Adds a paragraph with a prefix and a hanging indent of the same width. */
    public void text(String prefix, String text) {
        lines.addAll(WordWrap.lines(prefix, WordWrap.words(text), width));
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }
}
