package turtlelab.labctl.timeline;

import java.time.Duration;

/**
 * An event of a scenario. Output and exits are found by polling, so their time is an interval. Times count from the
 * scenario's start.
 *
 * @param number its position in the order of recording
 * @param earliest the latest time at which it had not happened yet
 * @param at when it was seen
 * @param lane the process, node or command that it belongs to; empty for the scenario as a whole
 */
public record TimelineEvent(long number, Duration earliest, Duration at, Kind kind, String lane, String text) {
    /** What has happened. */
    public enum Kind {
        STEP,
        NOTE,
        LEADER,
        STARTED,
        EXITED,
        OUTPUT,
        CHECK_FAILED,
        /** A request of a process with its result, or a change of a key. */
        TRAFFIC,
        /** A conclusion from the traffic. */
        FINDING
    }

    /** Whether this event certainly happened before the other one. */
    public boolean precedes(TimelineEvent other) {
        return lane.equals(other.lane) ? number < other.number : at.compareTo(other.earliest) < 0;
    }
}
