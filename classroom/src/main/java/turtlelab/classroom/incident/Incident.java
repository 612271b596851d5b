package turtlelab.classroom.incident;

import java.time.Duration;
import java.util.List;

/**
 * What is told of one incident. Its texts may hold names in braces, which a {@link Shift} fills.
 *
 * @param headline the pager's first line; names no node
 * @param hints from the vaguest to the plainest
 */
public record Incident(
        String name, String headline, String pager, Par par, List<String> hints, Debrief debrief) {

    /** The time and the changing commands that cost no points. */
    public record Par(int minutes, int steps) {
        public long millis() {
            return Duration.ofMinutes(minutes).toMillis();
        }

        @Override
        public String toString() {
            return "%d min, %d steps".formatted(minutes, steps);
        }
    }

    /** What is told afterwards. */
    public record Debrief(String cause, List<Sign> signs, String repair, String worse) {}

    /**
     * A way to see the cause.
     *
     * @param key words by which a learner's command is known to be this one
     */
    public record Sign(String command, String key, String shows) {}
}
