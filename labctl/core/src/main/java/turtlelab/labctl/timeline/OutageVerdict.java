package turtlelab.labctl.timeline;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What one outage has shown about its process.
 *
 * @param touched the watches, leases, writes or token that it has affected
 * @param reason the observation behind the result, as a clause
 * @param isFinal false if the process can still change the result by what it does next
 */
public record OutageVerdict(OutageSpan outage, Result result, List<String> touched, String reason, boolean isFinal) {
    private static final int MAX_NAMED = 3;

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
        return new OutageVerdict(outage, Result.RECOVERED, touched, reason, true);
    }

    static OutageVerdict failed(OutageSpan outage, List<String> touched, String reason) {
        return new OutageVerdict(outage, Result.FAILED, touched, reason, false);
    }

    static OutageVerdict notTested(OutageSpan outage, List<String> touched, String reason) {
        return new OutageVerdict(outage, Result.NOT_TESTED, touched, reason, true);
    }

    static OutageVerdict unknown(OutageSpan outage, List<String> touched, String reason) {
        return new OutageVerdict(outage, Result.UNKNOWN, touched, reason, true);
    }

    OutageVerdict asFinal(boolean value) {
        return new OutageVerdict(outage, result, touched, reason, value);
    }

    public String process() {
        return outage.target().process();
    }

    /** The verdict as a sentence without its full stop. */
    public String describe() {
        var names = touched.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (touched.size() > MAX_NAMED ? " and %d more".formatted(touched.size() - MAX_NAMED) : "");
        var subject = "`" + outage.fault().words() + "`" + (touched.isEmpty() ? "" : " on its " + names);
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
