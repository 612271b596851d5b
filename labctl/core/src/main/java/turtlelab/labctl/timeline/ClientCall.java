package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.List;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** An event of a process's traffic with one node. */
public record ClientCall(Duration at, String process, String node, TrafficEvent event) {
    boolean is(Kind... kinds) {
        return List.of(kinds).contains(event.kind());
    }

    boolean isAfter(Duration time) {
        return at.compareTo(time) > 0;
    }

    /** Whether it is about a v3 key with this prefix. */
    boolean concerns(String prefix) {
        return !event.has(TrafficEvent.Flag.V2) && event.keys().stream().anyMatch(it -> it.overlaps(prefix));
    }

    /** Whether it shows that a member serves the process with current data. */
    boolean isServed() {
        return is(Kind.READ, Kind.WRITE, Kind.WATCH_EVENTS, Kind.LEASE_GRANTED, Kind.LEASE_RENEWED);
    }

    /** Whether it is of a kind that a healthy client can produce all the time. */
    boolean isRoutine() {
        return is(
                Kind.CONNECTION,
                Kind.READ,
                Kind.SERIALIZABLE_READ,
                Kind.WRITE,
                Kind.OTHER_CALL,
                Kind.WATCH_EVENTS,
                Kind.LEASE_RENEWED);
    }

    public TimelineEvent line() {
        return new TimelineEvent(-1, at, at, TimelineEvent.Kind.TRAFFIC, process, node + ": " + event.text());
    }
}
