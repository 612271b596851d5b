package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.Optional;

/**
 * One run of a process.
 *
 * @param end empty while it runs
 */
record ProcessRun(Duration start, Optional<Duration> end) {
    boolean includes(Duration time) {
        return time.compareTo(start) >= 0
                && end.filter(it -> time.compareTo(it) > 0).isEmpty();
    }
}
