package turtlelab.node.watch;

import java.time.Duration;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import turtlelab.node.base.TimeSource;

/**
 * A schedule of each stream's progress notifications. As in etcd, the interval has up to 10%
 * jitter, so that streams are not all notified at once. Watch thread.
 */
final class ProgressTimer {
    private static final int SPREAD = 997;
    private static final int STRIDE = 619;

    private final TimeSource time;
    private final long intervalNanos;
    private final PriorityQueue<WatchStream> streams =
            new PriorityQueue<>((a, b) -> Long.signum(a.progressDue - b.progressDue));
    private int spread;

    ProgressTimer(TimeSource time, Duration interval) {
        this.time = time;
        this.intervalNanos = interval.toNanos();
    }

    /** Schedules a stream that has a watch with progress notifications. */
    void add(WatchStream stream) {
        if (!stream.inTimer) {
            stream.inTimer = true;
            spread = (spread + STRIDE) % SPREAD;
            stream.progressDue = time.nanos() + intervalNanos + intervalNanos / 10 / SPREAD * spread;
            streams.add(stream);
        }
    }

    /** Forgets a closed stream, which would otherwise stay in memory until it is due. */
    void remove(WatchStream stream) {
        if (stream.inTimer) {
            stream.inTimer = false;
            streams.remove(stream);
        }
    }

    /** The time until the next stream is due, capped at the given maximum. */
    long nanosLeft(long max) {
        var next = streams.peek();
        return next == null ? max : Math.clamp(next.progressDue - time.nanos(), 0, max);
    }

    /** Visits the streams that are due, and reschedules those that still want notifications. */
    void fireDue(Consumer<WatchStream> due) {
        for (var next = streams.peek(); next != null && time.isPast(next.progressDue); next = streams.peek()) {
            streams.remove();
            next.inTimer = false;
            if (next.progressWatches > 0) {
                due.accept(next);
                add(next);
            }
        }
    }
}
