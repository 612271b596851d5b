package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one outage has shown about its process.
 *
 * @param touched the watches, leases, writes or token that it has affected
 * @param reason the observation behind the result, as a clause
 * @param isFinal false if the process can still change the result by what it does next
 * @param evidence the lines of the timeline that show a failure
 */
public record OutageVerdict(
        OutageSpan outage,
        Result result,
        List<String> touched,
        String reason,
        boolean isFinal,
        List<TimelineEvent> evidence) {
    private static final int MAX_NAMED = 3;
    private static final int MAX_EVIDENCE = 6;

    /** The result for the process. */
    public enum Result {
        RECOVERED,
        FAILED,
        /** The outage gave the process nothing to recover from, or something else repaired it. */
        NOT_TESTED,
        /** The process ended by itself before it had recovered. A step about its exit says whether that is intended. */
        EXITED,
        /** The record does not show it. */
        UNKNOWN
    }

    static OutageVerdict recovered(OutageSpan outage, List<String> touched, String reason) {
        return new OutageVerdict(outage, Result.RECOVERED, touched, reason, true, List.of());
    }

    static OutageVerdict failed(OutageSpan outage, List<String> touched, String reason) {
        return new OutageVerdict(outage, Result.FAILED, touched, reason, false, List.of());
    }

    static OutageVerdict notTested(OutageSpan outage, List<String> touched, String reason) {
        return new OutageVerdict(outage, Result.NOT_TESTED, touched, reason, true, List.of());
    }

    static OutageVerdict unknown(OutageSpan outage, List<String> touched, String reason) {
        return new OutageVerdict(outage, Result.UNKNOWN, touched, reason, true, List.of());
    }

    OutageVerdict asFinal(boolean value) {
        return new OutageVerdict(outage, result, touched, reason, value, evidence);
    }

    /** This verdict at the end of a wait of this length, in which it did not become final. */
    public OutageVerdict after(Duration wait) {
        return new OutageVerdict(
                outage, result, touched, "%s (waited %d s)".formatted(reason, wait.toSeconds()), true, evidence);
    }

    /** This verdict with the first few of these lines as its evidence. */
    OutageVerdict citing(Stream<TimelineEvent> lines) {
        var first = lines.limit(MAX_EVIDENCE)
                .sorted(Comparator.comparing(TimelineEvent::at))
                .toList();
        return new OutageVerdict(outage, result, touched, reason, isFinal, first);
    }

    /** The first few of the things that the outage has touched. */
    public String describeTouched() {
        return touched.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (touched.size() > MAX_NAMED ? " and %d more".formatted(touched.size() - MAX_NAMED) : "");
    }

    public String process() {
        return outage.target().process();
    }

    /** The verdict as a sentence without its full stop. */
    public String describe() {
        var subject = "`" + outage.fault().words() + "`" + (touched.isEmpty() ? "" : " on its " + describeTouched());
        var sentence = switch (result) {
            case RECOVERED -> "%s recovered from %s: %s";
            case FAILED -> "%s did not recover from %s: %s";
            case NOT_TESTED -> "%s was not tested by %s: %s";
            case EXITED -> "%s exited after %s: %s";
            case UNKNOWN -> "it is unknown whether %s recovered from %s: %s";
        };
        return sentence.formatted(process(), subject, reason);
    }
}
