package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.Optional;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;

/**
 * A change of a v3 key, at the time at which labctl's own watch saw it.
 *
 * @param value its beginning, in quotes; empty for a deletion
 * @param lease the key's lease, which for a deletion is the one that it had; 0 for none
 */
public record KeyChange(Duration at, long revision, String key, Optional<String> value, long lease) {
    public static final String LANE = "(keys)";

    /** Whether this event of a client is about this change's key, and does not filter the change out. */
    boolean isCoveredBy(TrafficEvent event) {
        return !event.has(Flag.V2)
                && !event.has(value.isPresent() ? Flag.NO_PUTS : Flag.NO_DELETES)
                && event.covers(key);
    }

    public TimelineEvent line() {
        var text = "%s %s at revision %d%s"
                .formatted(
                        TrafficEvent.shortenKey(key),
                        value.map(it -> "= " + it).orElse("deleted"),
                        revision,
                        lease == 0 ? "" : ", with " + TrafficEvent.Lease.describe(lease));
        return new TimelineEvent(-1, at, at, TimelineEvent.Kind.TRAFFIC, LANE, text);
    }
}
