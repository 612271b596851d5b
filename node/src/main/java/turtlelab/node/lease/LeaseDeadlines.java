package turtlelab.node.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.TimeSource;
import turtlelab.node.state.lease.Lease;
import turtlelab.node.state.lease.LeaseView;

/**
 * The lease deadlines of one leader in one term. A lease gets its full TTL when this leader first
 * sees it, so a leader change extends leases and never shortens them. An expired lease cannot be
 * renewed; it waits to be revoked.
 *
 * <p>Renewals come from any thread and cost one map lookup. {@link #track} and {@link #due} are
 * confined to the expiry thread.
 */
final class LeaseDeadlines {
    /** The number of stale entries that is not worth a sweep. */
    private static final int SWEEP_SLACK = 1024;

    private final TimeSource time;

    private final Map<Long, Countdown> byId = new ConcurrentHashMap<>();

    // Confined to the expiry thread.
    private final PriorityQueue<Entry> queue = new PriorityQueue<>();
    private @Nullable LeaseView tracked;
    private long nextNumber;

    LeaseDeadlines(TimeSource time) {
        this.time = time;
    }

    /** Resets a lease to its full TTL; false if it has expired. */
    boolean renew(Lease lease) {
        return countdown(lease).renew(time.nanos());
    }

    /** The remaining time of a lease; negative if it has expired. */
    Duration remaining(Lease lease) {
        return Duration.ofNanos(countdown(lease).deadline() - time.nanos());
    }

    /** Starts tracking new leases. */
    @SuppressWarnings("ReferenceEquality") // A new object means a replaced state.
    void track(LeaseView leases) {
        if (leases != tracked) {
            tracked = leases;
            nextNumber = 0;
        }
        for (var lease : leases.grantedFrom(nextNumber)) {
            var countdown = countdown(lease);
            queue.add(new Entry(countdown, countdown.deadline()));
            nextNumber = lease.number() + 1;
        }
        if (queue.size() > 2 * leases.count() + SWEEP_SLACK) {
            sweep(leases);
        }
    }

    /** The IDs of expired leases, earliest first. */
    List<Long> due(int limit) {
        var leases = tracked;
        var now = time.nanos();
        var due = new ArrayList<Long>();
        while (leases != null && due.size() < limit) {
            var next = queue.peek();
            if (next == null || now - next.deadline <= 0) {
                break;
            }
            queue.remove();
            var countdown = next.countdown;
            var lease = countdown.lease;
            if (leases.find(lease.id()) != lease) {
                byId.remove(lease.id(), countdown);
                continue;
            }
            var deadline = countdown.deadline();
            if (deadline - next.deadline > 0) {
                queue.add(new Entry(countdown, deadline)); // Renewed meanwhile.
                continue;
            }
            due.add(lease.id());
            queue.add(new Entry(countdown, now)); // Its revocation may get lost.
        }
        return due;
    }

    /** The number of tracked leases. */
    int size() {
        return byId.size();
    }

    private Countdown countdown(Lease lease) {
        var known = byId.get(lease.id());
        if (known != null && known.lease == lease) {
            return known;
        }
        return byId.compute(
                lease.id(),
                (_, current) ->
                        current != null && current.lease == lease ? current : new Countdown(lease, time.nanos()));
    }

    /** Drops leases that were revoked before their deadline. */
    private void sweep(LeaseView leases) {
        queue.removeIf(entry -> leases.find(entry.countdown.lease.id()) != entry.countdown.lease);
        byId.values().removeIf(known -> leases.find(known.lease.id()) != known.lease);
    }

    /** A queue entry. Its deadline may be too early, since a renewal does not update it. */
    record Entry(Countdown countdown, long deadline) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            return Long.signum(deadline - other.deadline);
        }
    }

    private static final class Countdown {
        private final Lease lease;
        private final long ttlNanos;
        private long deadline;

        Countdown(Lease lease, long now) {
            this.lease = lease;
            this.ttlNanos = nanos(lease.ttlSeconds());
            this.deadline = now + ttlNanos;
        }

        synchronized boolean renew(long now) {
            if (now - deadline >= 0) {
                return false;
            }
            deadline = now + ttlNanos;
            return true;
        }

        synchronized long deadline() {
            return deadline;
        }

        /** Clock differences must fit a long: half of its range is 146 years. */
        private static long nanos(long seconds) {
            var max = Long.MAX_VALUE / 2 / 1_000_000_000;
            return Math.clamp(seconds, 0, max) * 1_000_000_000;
        }
    }
}
