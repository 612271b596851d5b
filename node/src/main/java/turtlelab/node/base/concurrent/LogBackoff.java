package turtlelab.node.base.concurrent;

import java.util.List;

/**
 * An exponential backoff for a repeated warning, polled at a fixed interval: due at once when its
 * subject changes, else after twice as long as before, up to a hundred intervals.
 */
public final class LogBackoff {
    private static final int MAX_INTERVALS = 100;

    private List<?> last = List.of();
    private int pause = 1;
    private int left = 1;

    /** Whether to log it now. */
    public boolean isDue(List<?> subject) {
        if (!subject.equals(last)) {
            last = List.copyOf(subject);
            pause = 1;
            left = 1;
        }
        if (--left > 0) {
            return false;
        }
        left = pause;
        pause = Math.min(2 * pause, MAX_INTERVALS);
        return true;
    }
}
