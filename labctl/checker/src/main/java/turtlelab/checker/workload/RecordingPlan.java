package turtlelab.checker.workload;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.checker.history.HistoryLine;

/**
 * The settings of a recording.
 *
 * @param clients the number of continuously active clients per member
 * @param length how long it is expected to run
 * @param recovery how soon after healing the cluster must accept writes again
 */
public record RecordingPlan(Origin origin, Set<Workload> workloads, int clients, Duration length, Duration recovery) {

    /** A long run is rate-limited to this many operations, which can be checked in 512 MB. */
    private static final double MAX_OPERATIONS = 1e6;

    /**
     * What the history tells about the run, so that others can repeat it.
     *
     * @param external whether the cluster is no lab
     * @param seed of the request generators
     * @param program the recorder's name and version
     */
    public record Origin(String title, boolean external, Instant started, long seed, String command, String program) {}

    /** The limit on total operations per second. */
    double rate() {
        return MAX_OPERATIONS / (length.toSeconds() + 10.0);
    }

    /** Requests that may corrupt a member come last, so that the rest is checked without that. */
    Duration startOf(Workload workload) {
        return switch (workload) {
            case OLD_TXN -> length.multipliedBy(2).dividedBy(3);
            case REWRITE -> length.dividedBy(2);
            default -> Duration.ZERO;
        };
    }

    HistoryLine.Begin firstLine(List<String> members, List<String> versions) {
        return new HistoryLine.Begin(
                HistoryLine.Begin.FORMAT,
                origin.title(),
                members,
                recovery.toNanos(),
                origin.external(),
                origin.started().toString(),
                origin.seed(),
                origin.command(),
                Stream.concat(Stream.of(origin.program()), versions.stream()).toList());
    }
}
