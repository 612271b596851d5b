package turtlelab.labctl.fault.relay;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.Clock;

/** The current faults of all links, shared by their connections. Thread-safe. */
public final class LinkFaultTable {

    private final Clock time;
    private final RandomGenerator random;
    private final Map<RelayLink, Long> busyUntil = new HashMap<>();
    private final ChangeSignal changes = new ChangeSignal();
    private volatile Map<RelayLink, LinkFaults> faults = Map.of();

    public LinkFaultTable(Clock time, RandomGenerator random) {
        this.time = time;
        this.random = random;
    }

    /** Replaces the table; links that are not listed have no faults. */
    public void set(Map<RelayLink, LinkFaults> next) {
        if (!faults.equals(next)) {
            faults = Map.copyOf(next);
            changes.signal();
        }
    }

    /** Makes the connections that hold bytes back look at their taps again. */
    public void wakeConnections() {
        changes.signal();
    }

    ChangeSignal changes() {
        return changes;
    }

    Clock time() {
        return time;
    }

    boolean isEmpty() {
        return faults.isEmpty();
    }

    LinkFaults get(RelayLink link) {
        return faults.getOrDefault(link, LinkFaults.NONE);
    }

    /** The arrival time of bytes sent now. */
    synchronized long arrival(RelayLink link) {
        return time.nanos() + get(link).latencyNanos(random);
    }

    /**
     * Reserves bandwidth for these bytes after all earlier reservations; returns the finish time.
     */
    synchronized long reserve(RelayLink link, int bytes) {
        long now = time.nanos();
        long finish = Math.max(now, busyUntil.getOrDefault(link, now))
                + (long) (bytes * 1e9 / get(link).bytesPerSecond());
        busyUntil.put(link, finish);
        return finish;
    }
}
