package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A fault of a scenario, from its injection until its healing began.
 *
 * @param words what it did, with the names of its nodes
 * @param script the fault in the syntax of a script, without its duration; empty if it is not to be replayed
 * @param lanes the nodes and processes that it affected
 * @param to empty while it is active; equal to {@code from} for a fault that has no duration
 */
public record FaultSpan(
        Effect effect, String words, String script, List<String> lanes, Duration from, Optional<Duration> to) {
    /** The effects that checks and scripts tell apart. The first two can end a lease before its holder can know. */
    public enum Effect {
        PROCESS_PAUSE,
        FAST_CLOCK,
        /** A step has stopped or killed a process. */
        PROCESS_END,
        /** A client outage that ends when the process has met it, so that a script gives it no duration. */
        SELF_ENDING,
        OTHER
    }

    /** Whether it can end the lease of this process without the process noticing in time. */
    public boolean isUnnoticeableBy(String process) {
        return switch (effect) {
            case PROCESS_PAUSE -> lanes.contains(process);
            case FAST_CLOCK -> true;
            case PROCESS_END, SELF_ENDING, OTHER -> false;
        };
    }

    FaultSpan endingAt(Duration end) {
        return new FaultSpan(
                effect, words, script, lanes, from, Optional.of(Collections.max(List.of(from.plusNanos(1), end))));
    }

    public boolean isInstant() {
        return to.equals(Optional.of(from));
    }

    /** Whether it was active at some time of this period. */
    public boolean overlaps(Duration start, Duration end) {
        return from.compareTo(end) <= 0 && to.orElse(start).compareTo(start) >= 0;
    }
}
