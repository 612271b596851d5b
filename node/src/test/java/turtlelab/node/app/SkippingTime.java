package turtlelab.node.app;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.node.base.TimeSource;

/** The machine's clocks, except that a test can move the clock of Raft and leases forward instead of waiting. */
final class SkippingTime implements TimeSource {
    private final AtomicLong skippedNanos = new AtomicLong();
    private final TimeSource cluster = new TimeSource() {
        @Override
        public long nanos() {
            return SYSTEM.nanos() + skippedNanos.get();
        }

        @Override
        public Instant now() {
            return SYSTEM.now();
        }
    };

    /** Requests that are in flight may time out. */
    void skip(Duration time) {
        skippedNanos.addAndGet(time.toNanos());
    }

    @Override
    public long nanos() {
        return SYSTEM.nanos();
    }

    @Override
    public Instant now() {
        return SYSTEM.now();
    }

    @Override
    public TimeSource ofCluster() {
        return cluster;
    }
}
