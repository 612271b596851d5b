package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.List;

/**
 * Something that has happened to a process and can explain a failure.
 *
 * @param keys those that it is about; empty if it affects all
 * @param evidence the lines that show it
 */
public record TrafficFinding(
        Duration at, String process, String text, List<String> keys, List<TimelineEvent> evidence) {
    public TimelineEvent line() {
        return new TimelineEvent(-1, at, at, TimelineEvent.Kind.FINDING, process, text);
    }
}
