package turtlelab.labctl.slowmotion;

import java.time.Duration;

/** A backoff that polls less often when polls are slow, as on a machine that is short of CPU. */
public record PollBackoff(Duration shortest, Duration longest) {
    private static final int FACTOR = 10;

    /** The pause after a poll that took this long. */
    public Duration after(Duration poll) {
        return Duration.ofNanos(Math.clamp(FACTOR * poll.toNanos(), shortest.toNanos(), longest.toNanos()));
    }
}
