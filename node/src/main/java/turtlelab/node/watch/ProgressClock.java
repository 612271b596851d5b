package turtlelab.node.watch;

import java.time.Duration;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import turtlelab.node.base.Time;

/**
 * A schedule of each stream's progress notifications. As in etcd, the interval has up to 10% jitter, so that streams are not all notified at once. Watch thread.
 */
final class ProgressClock {
    private static final int SPREAD = 997;
    private static final int STRIDE = 619;

    private final Time time;
    private final long intervalNanos;
    private final PriorityQueue<WatchStream> streams =
            new PriorityQueue<>((a, b) -> Long.signum(a.progressDue - b.progressDue));
    private int spread;

    ProgressClock(Time time, Duration interval) {
        this.time = time;
        this.intervalNanos = interval.toNanos();
    }

    /**
 * Schedules a stream that has a watch with progress notifications.
 */
    void add(WatchStream stream) {
        if (!stream.inClock) {
            stream.inClock = true;
            spread = (spread + STRIDE) % SPREAD;
            stream.progressDue =
                    time.nanos() + intervalNanos + intervalNanos / 10 / SPREAD * spread;
            streams.add(stream);
        }
    }

    /**
 * The time until the next stream is due, capped at the given maximum.
 */
    long nanosLeft(long most) {
        var next = streams.peek();
        return next == null ? most : Math.clamp(next.progressDue - time.nanos(), 0, most);
    }

    /**
 * Visits the streams that are due, and reschedules those that still want notifications.
 */
    void strike(Consumer<WatchStream> due) {
        for (var next = streams.peek();
                next != null && time.isPast(next.progressDue);
                next = streams.peek()) {
            streams.remove();
            next.inClock = false;
            if (next.progressWatches > 0) {
                due.accept(next);
                add(next);
            }
        }
    }
}
