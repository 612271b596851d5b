package turtlelab.labctl.relay;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Counts what passes in one direction of a connection while somebody watches, and picks the
 * messages that are shown one by one. The pump never waits for who reads it.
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

    /** Whether this message is to be shown; else it is counted. */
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

    /** What was counted since the last time; so many more messages may be shown. */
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
