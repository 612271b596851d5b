package turtlelab.node.transport.stats;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftMessage;

/**
 * A counter of late heartbeats. As in etcd, one is late if it is sent more than two intervals after
 * the previous one to the same member in the same term. This reveals a leader that is paused or
 * short of CPU. Thread-safe.
 */
final class LateHeartbeatDetector {
    private final TimeSource time;
    private final long maxGapNanos;
    private final Map<MemberId, Sent> last = new ConcurrentHashMap<>();
    private final LongAdder late = new LongAdder();

    /** When a heartbeat was sent. */
    private record Sent(long term, long nanos) {}

    LateHeartbeatDetector(TimeSource time, Duration interval) {
        this.time = time;
        this.maxGapNanos = interval.multipliedBy(2).toNanos();
    }

    void sending(RaftMessage.Heartbeat heartbeat) {
        var now = new Sent(heartbeat.term(), time.nanos());
        var before = last.put(heartbeat.to(), now);
        if (before != null && before.term() == now.term() && now.nanos() - before.nanos() > maxGapNanos) {
            late.increment();
        }
    }

    long late() {
        return late.sum();
    }
}
