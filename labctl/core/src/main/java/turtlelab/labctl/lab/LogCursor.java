package turtlelab.labctl.lab;

import java.util.List;

/** A position in a node's log that survives its rotation, as a hash of the last lines read. */
public record LogCursor(int hash) {
    /** One line is not enough to find the place again: a fatal error has no time stamp. */
    private static final int LINES = 20;

    /** The position after these lines. */
    public static LogCursor after(List<String> lines) {
        return new LogCursor(
                lines.subList(Math.max(0, lines.size() - LINES), lines.size()).hashCode());
    }

    /** The lines after this position; all if it is no longer in the tail. */
    public List<String> newLines(List<String> tail) {
        int end = tail.size();
        while (end > 0 && !equals(after(tail.subList(0, end)))) {
            end--;
        }
        return tail.subList(end, tail.size());
    }
}
