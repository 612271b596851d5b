package turtlelab.labctl.fault.relay;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A counter of the traffic in one direction of a connection, used while there are subscribers. It
 * also samples the messages to publish individually. Reading it never blocks the pump.
 */
final class TrafficMeter {

    private static final int BURST = 5;

    private final Supplier<RelayLink> link;
    private final AtomicInteger allowance = new AtomicInteger(BURST);
    private final AtomicBoolean hasShownRoutine = new AtomicBoolean();
    private final AtomicLong bytes = new AtomicLong();
    private final Map<String, AtomicLong> kinds = new ConcurrentHashMap<>();

    TrafficMeter(Supplier<RelayLink> link) {
        this.link = link;
    }

    RelayLink link() {
        return link.get();
    }

    void count(int size) {
        bytes.addAndGet(size);
    }

    /** Returns whether to publish this message; otherwise only counts it. */
    boolean sample(PeerMessageHeader header, int size) {
        if (header.isElectionMessage()) {
            return true;
        }
        if (allowance.get() > 0) {
            allowance.decrementAndGet();
            return true;
        }
        countMessage(header, size);
        return false;
    }

    /** The same for a heartbeat at normal speed. One is published for each read, and it displaces no other message. */
    boolean sampleRoutine(PeerMessageHeader header, int size) {
        if (!hasShownRoutine.getAndSet(true)) {
            return true;
        }
        countMessage(header, size);
        return false;
    }

    private void countMessage(PeerMessageHeader header, int size) {
        kinds.computeIfAbsent(header.kind(), _ -> new AtomicLong()).incrementAndGet();
        count(size);
    }

    /** Returns and resets the counts, and allows this many more messages to be published. */
    Optional<TrafficObserver.Flow> read(int more) {
        allowance.updateAndGet(left -> Math.min(BURST, left + more));
        hasShownRoutine.set(false);
        long passed = bytes.getAndSet(0);
        if (passed == 0) {
            return Optional.empty();
        }
        var counted = new HashMap<String, Long>();
        kinds.forEach((kind, count) -> counted.put(kind, count.getAndSet(0)));
        counted.values().removeIf(count -> count == 0);
        return Optional.of(new TrafficObserver.Flow(link(), counted, passed));
    }
}
