package turtlelab.node.state;

import turtlelab.node.base.Count;

/**
 * How often each operation was done on this member since it opened its state, as etcd counts them:
 * each look at the store is a range, those of compares and of {@code prev_kv} too, and each step
 * with more than one operation is a transaction. Any thread; no part of the state.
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

    /** For the next request. */
    public Tally tally() {
        return new Tally();
    }

    public long puts() {
        return puts.sum();
    }

    /** Deletions asked for, whether or not there was anything to delete, and keys of leases. */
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
