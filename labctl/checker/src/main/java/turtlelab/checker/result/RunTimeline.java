package turtlelab.checker.result;

import java.util.List;
import java.util.Locale;

/**
 * The timeline of a run, independent of the verdict. Times are those of its history.
 *
 * @param writing the intervals in which writes were acknowledged
 * @param unsuccessful the number of operations that failed, or whose outcome is unknown
 */
public record RunTimeline(
        String title,
        long length,
        List<Interval> faults,
        List<Interval> leaders,
        List<Interval> writing,
        long operations,
        long unsuccessful) {

    /** A named time interval. */
    public record Interval(String name, long from, long to) {}

    public int elections() {
        return Math.max(0, leaders.size() - 1);
    }

    /** The totals, in one line. */
    public String summary() {
        return "Operations: %d in %d s, failed or unknown: %d. Faults: %d. Elections: %d."
                .formatted(
                        operations,
                        length / 1_000_000_000,
                        unsuccessful,
                        faults.size(),
                        elections());
    }

    /** Formats a history time for display. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
