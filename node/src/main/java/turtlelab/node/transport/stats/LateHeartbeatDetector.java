package turtlelab.node.transport.stats;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.SlowWarning;
import turtlelab.node.consensus.RaftMessage;

/**
 * A detector of late heartbeats. As in etcd, one is late if it is sent more than two intervals after
 * the previous one to the same member in the same term. This reveals a leader that is paused or
 * short of CPU. Thread-safe.
 */
final class LateHeartbeatDetector {
    private final TimeSource time;
    private final Duration maxGap;
    private final SlowWarning warning;
    private final Map<MemberId, Sent> last = new ConcurrentHashMap<>();
    private final LongAdder late = new LongAdder();

    /** When a heartbeat was sent. */
    private record Sent(long term, long nanos) {}

    LateHeartbeatDetector(TimeSource time, Duration interval) {
        this.time = time;
        this.maxGap = interval.multipliedBy(2);
        this.warning = new SlowWarning(
                LateHeartbeatDetector.class,
                time,
                "leader failed to send out heartbeat on time; took too long,"
                        + " leader is overloaded likely from slow disk");
    }

    void sending(RaftMessage.Heartbeat heartbeat) {
        if (time.isSlowed()) { // In a lab's slow motion, heartbeats are far apart on purpose.
            last.clear();
            return;
        }
        var now = new Sent(heartbeat.term(), time.ofCluster().nanos());
        var before = last.put(heartbeat.to(), now);
        if (before != null && before.term() == now.term() && now.nanos() - before.nanos() > maxGap.toNanos()) {
            late.increment();
            warning.report(() -> "the heartbeat to " + heartbeat.to() + " "
                    + SlowWarning.describe(now.nanos() - before.nanos(), maxGap));
        }
    }

    long late() {
        return late.sum();
    }
}
