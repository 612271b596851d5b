package turtlelab.node.base.work;

import java.util.List;

/**
 * An exponential backoff for a repeated warning, polled at a fixed interval: due at once when its subject changes, else after twice as long as before, up to a hundred intervals.
 */
public final class RarerEachTime {
    private static final int LONGEST_PAUSE = 100;

    private List<?> last = List.of();
    private int pause = 1;
    private int left = 1;

    /**
 * Whether to log it now.
 */
    public boolean isDue(List<?> matter) {
        if (!matter.equals(last)) {
            last = List.copyOf(matter);
            pause = 1;
            left = 1;
        }
        if (--left > 0) {
            return false;
        }
        left = pause;
        pause = Math.min(2 * pause, LONGEST_PAUSE);
        return true;
    }
}
