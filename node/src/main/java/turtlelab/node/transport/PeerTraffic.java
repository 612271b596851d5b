package turtlelab.node.transport;

import java.util.concurrent.atomic.LongAdder;

/** Counters of the Raft messages to and from one member. Thread-safe. */
public record PeerTraffic(LongAdder sentBytes, LongAdder receivedBytes, LongAdder sendFailures) {
    PeerTraffic() {
        this(new LongAdder(), new LongAdder(), new LongAdder());
    }
}
