package turtlelab.features.review;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.timeline.Obligation;
import turtlelab.labctl.timeline.OutageVerdict;
import turtlelab.labctl.timeline.TimelineText;

/**
 * What is known about one obligation of a program.
 *
 * @param observed the observation behind the verdict, as a clause
 * @param evidence the lines of the timeline that show a broken obligation
 * @param advice the usual cure, or what would decide the obligation, as sentences; may be empty
 */
public record Assessment(Verdict verdict, String observed, List<String> evidence, String advice) {
    private static final int MAX_QUOTED_LINES = 3;

    private static final String WRITE_ADVICE =
            "To decide it, compare the stored result with the program's work: " + ReviewPlanner.COMPARISON;

    /** The answer to whether the obligation was kept. */
    public enum Verdict {
        KEPT("kept"),
        BROKEN("broken"),
        /** The program ended by itself, which may be its way to recover. */
        EXITED("exited"),
        NOT_TESTED("not tested");

        private final String label;

        Verdict(String label) {
            this.label = label;
        }

        @JsonValue
        public String label() {
            return label;
        }
    }

    public static Assessment notTested(String observed, String advice) {
        return new Assessment(Verdict.NOT_TESTED, observed, List.of(), advice);
    }

    /** The assessment of a scenario that ended early with this message, whose last lines are kept. */
    public static Assessment ofEarlyEnd(String message) {
        var lines = message.lines().map(TimelineText::shorten).toList();
        var last = lines.stream()
                .skip(Math.max(1, lines.size() - MAX_QUOTED_LINES))
                .map(it -> "  " + it)
                .toList();
        return new Assessment(Verdict.NOT_TESTED, message.lines().findFirst().orElse(""), last, "");
    }

    public static Assessment exited(String process, String observed) {
        var advice = ("If it is meant to be restarted, use --restart, or put `Given the process %s is restarted"
                        + " whenever it exits` before its start.")
                .formatted(process);
        return new Assessment(Verdict.EXITED, observed, List.of(), advice);
    }

    /** The assessment for a verdict on a process that still runs. */
    public static Assessment of(Obligation obligation, OutageVerdict verdict) {
        var observed = (verdict.touched().isEmpty() ? "" : verdict.describeTouched() + ": ") + verdict.reason();
        return switch (verdict.result()) {
            case RECOVERED -> new Assessment(Verdict.KEPT, observed, List.of(), "");
            case FAILED ->
                new Assessment(
                        Verdict.BROKEN,
                        observed,
                        verdict.evidence().stream()
                                .map(it -> TimelineText.shorten(TimelineText.line(it)))
                                .toList(),
                        "The usual cure: "
                                + findCure(obligation, verdict.outage().target().kind()));
            case EXITED -> exited(verdict.process(), observed);
            case NOT_TESTED, UNKNOWN -> notTested(observed, obligation == Obligation.WRITE_ONCE ? WRITE_ADVICE : "");
        };
    }

    private static String findCure(Obligation obligation, OutageKind outage) {
        boolean isRead = obligation == Obligation.READ_CURRENT_VALUES;
        return switch (outage) {
            case BREAK_WATCHES ->
                "open the watch again at the revision after its last event, or after that of the listing.";
            case BREAK_WATCHES_TWICE ->
                "advance the watch's revision only on events, and not when a watch is confirmed.";
            case COMPACT_WATCHES -> "list the keys again, replace your copy, and watch from the next revision.";
            case ISOLATE_MEMBER ->
                isRead
                        ? "use linearizable reads with a timeout, and go on at another member after an error."
                        : "require a leader for the watch (WithRequireLeader in Go), and go on at another member.";
            case SILENCE ->
                isRead
                        ? "give each request a timeout, and replace the connection after one has passed."
                        : "turn on gRPC keepalive pings. Over HTTP, use TCP keepalives or a read timeout.";
            case EXPIRE_LEASES -> "when the lease is gone, grant a new one and put the key again.";
            case LOSE_RESPONSE ->
                "repeat the write with its first key and comparison, or store an ID of the change with it.";
            case INVALIDATE_TOKEN -> "log in again after `invalid auth token`, and reopen the streams.";
        };
    }
}
