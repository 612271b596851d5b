package turtlelab.common.membership.join;

import java.util.ArrayList;
import java.util.List;

/**
 * An ordered log of a join's observations, decisions and actions, for {@code --explain} and logs.
 */
public final class JoinJournal {
    private final List<String> lines = new ArrayList<>();

    /** Appends a line. */
    public synchronized void note(String line) {
        lines.add(line);
    }

    /** Appends a warning. */
    public void warn(String line) {
        note("warning: " + line);
    }

    public synchronized List<String> lines() {
        return List.copyOf(lines);
    }
}
