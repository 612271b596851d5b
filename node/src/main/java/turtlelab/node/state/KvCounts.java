package turtlelab.node.state;

import turtlelab.node.base.Count;

/**
 * Counters of this member's operations since it opened its state, counted as in etcd: each store lookup is a range, including those for compares and {@code prev_kv}, and each step with more than one operation is a transaction. Thread-safe; not replicated.
 */
public final class KvCounts {
    private final Count puts = new Count();
    private final Count deletions = new Count();
    private final Count ranges = new Count();
    private final Count txns = new Count();

    /**
     * Counts for one request, on one thread. A read is one step; a write checks in one step and
     * writes in the next.
     */
    public final class Tally {
        private int inStep;

        private Tally() {}

        public void put() {
            one(puts);
        }

        public void deletion() {
            one(deletions);
        }

        public void range() {
            one(ranges);
        }

        public void endStep() {
            if (inStep > 1) {
                txns.one();
            }
            inStep = 0;
        }

        private void one(Count count) {
            count.one();
            inStep++;
        }
    }

    /**
 * Creates the counter of one request.
 */
    public Tally tally() {
        return new Tally();
    }

    public long puts() {
        return puts.sum();
    }

    /**
 * Delete requests, whether or not they matched a key, and keys deleted with their lease.
 */
    public long deletions() {
        return deletions.sum();
    }

    public long ranges() {
        return ranges.sum();
    }

    public long txns() {
        return txns.sum();
    }
}
