package turtlelab.labctl.timeline;

import java.time.Duration;
import turtlelab.labctl.fault.model.OutageKind;

/** A client outage on a timeline, with the fault that carried it out. */
public record OutageSpan(Target target, FaultSpan fault) {
    /** labctl sees a change of a key a moment after its commit, which may be after the end of the outage. */
    private static final Duration RECORDING_LAG = Duration.ofSeconds(1);

    /**
     * What an outage is aimed at.
     *
     * @param member the node that it isolates; empty for other kinds
     * @param isOptional whether a search has tried it without knowing that the process can meet it
     */
    public record Target(OutageKind kind, String process, String member, boolean isOptional) {}

    Duration from() {
        return fault.from();
    }

    /** Whether it was in force at this time. */
    boolean includes(Duration time) {
        return fault.overlaps(time, time);
    }

    /** Whether a change of a key that was seen at this time may have been made while it was in force. */
    boolean mayInclude(Duration time) {
        return fault.overlaps(time.minus(RECORDING_LAG), time);
    }
}
