package turtlelab.checker.result;

import java.util.List;
import java.util.Locale;
import turtlelab.checker.history.HistoryLine;

/**
 * The timeline of a run, independent of the verdict. Times are those of its history.
 *
 * @param steps the operations of labctl on the lab, and the changes that others were seen to make
 * @param writing the intervals in which writes were acknowledged
 * @param unsuccessful the number of operations that the cluster did not serve
 * @param outages the longest unavailability of reads and of writes, where there was any
 */
public record RunTimeline(
        HistoryLine.Begin begin,
        long length,
        List<Interval> faults,
        List<Interval> steps,
        List<Interval> leaders,
        List<Interval> writing,
        long operations,
        long unsuccessful,
        List<Sample> samples,
        List<Interval> outages) {

    /** A named time interval. */
    public record Interval(String name, long from, long to) {}

    /**
     * The reads and writes that completed in an interval.
     *
     * @param median of the latencies of those that were served, like {@code p99}
     */
    public record Sample(long from, long to, long requests, long errors, long median, long p99) {
        public double errorRate() {
            return requests == 0 ? 0 : errors / (double) requests;
        }
    }

    public String title() {
        return begin.title();
    }

    /** What is needed to repeat the run, one item per line; empty for format 1. */
    public List<String> origin() {
        return begin.command().isEmpty()
                ? List.of()
                : List.of(
                        "Started: %s. Seed: %d.".formatted(begin.started(), begin.seed()),
                        "Versions: %s.".formatted(String.join(", ", begin.versions())),
                        "Command: " + begin.command());
    }

    /** The longest time without a served read, and without a served write, in one line. */
    public String longestUnavailability() {
        var each = outages.stream()
                .map(it -> String.format(
                        Locale.ROOT,
                        "%s %.1f s, from %.1f s",
                        it.name(),
                        (it.to() - it.from()) / 1e9,
                        it.from() / 1e9));
        return "Longest unavailability: %s.".formatted(outages.isEmpty() ? "none" : String.join("; ", each.toList()));
    }

    public int elections() {
        return Math.max(0, leaders.size() - 1);
    }

    /** The totals, in one line. */
    public String summary() {
        return "Operations: %d in %d s, failed or unknown: %d. Faults: %d.%s Elections: %d."
                .formatted(
                        operations,
                        length / 1_000_000_000,
                        unsuccessful,
                        faults.size(),
                        steps.isEmpty() ? "" : " Steps: %d.".formatted(steps.size()),
                        elections());
    }

    /** Formats a history time for display. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
