package turtlelab.labctl.relay;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A counter of the traffic in one direction of a connection, used while there are subscribers. It also samples the messages to publish individually. Reading it never blocks the pump.
 */
final class Meter {

    private static final int BURST = 5;

    private final Supplier<Link> link;
    private final AtomicInteger allowance = new AtomicInteger(BURST);
    private final AtomicLong bytes = new AtomicLong();
    private final Map<String, AtomicLong> kinds = new ConcurrentHashMap<>();

    Meter(Supplier<Link> link) {
        this.link = link;
    }

    Link link() {
        return link.get();
    }

    void count(int size) {
        bytes.addAndGet(size);
    }

    /**
 * Returns whether to publish this message; otherwise only counts it.
 */
    boolean picks(Head head, int size) {
        if (head.isOfElection()) {
            return true;
        }
        if (allowance.get() > 0) {
            allowance.decrementAndGet();
            return true;
        }
        kinds.computeIfAbsent(head.kind(), _ -> new AtomicLong()).incrementAndGet();
        count(size);
        return false;
    }

    /**
 * Returns and resets the counts, and allows this many more messages to be published.
 */
    Optional<Lookout.Flow> read(int more) {
        allowance.updateAndGet(left -> Math.min(BURST, left + more));
        long passed = bytes.getAndSet(0);
        if (passed == 0) {
            return Optional.empty();
        }
        var counted = new HashMap<String, Long>();
        kinds.forEach((kind, count) -> counted.put(kind, count.getAndSet(0)));
        counted.values().removeIf(count -> count == 0);
        return Optional.of(new Lookout.Flow(link(), counted, passed));
    }
}
