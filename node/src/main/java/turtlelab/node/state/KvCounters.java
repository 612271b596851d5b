package turtlelab.node.state;

import turtlelab.node.base.LongCounter;

/**
 * Counters of this member's operations since it opened its state, counted as in etcd: each store
 * lookup is a range, including those for compares and {@code prev_kv}, and each step with more than
 * one operation is a transaction. Thread-safe; not replicated.
 */
public final class KvCounters {
    private final LongCounter puts = new LongCounter();
    private final LongCounter deletions = new LongCounter();
    private final LongCounter ranges = new LongCounter();
    private final LongCounter txns = new LongCounter();

    /**
     * Counts for one request, on one thread. A read is one step; a write checks in one step and
     * writes in the next.
     */
    public final class RequestCounter {
        private int inStep;

        private RequestCounter() {}

        public void put() {
            increment(puts);
        }

        public void deletion() {
            increment(deletions);
        }

        public void range() {
            increment(ranges);
        }

        public void endStep() {
            if (inStep > 1) {
                txns.increment();
            }
            inStep = 0;
        }

        private void increment(LongCounter count) {
            count.increment();
            inStep++;
        }
    }

    /** Creates the counter of one request. */
    public RequestCounter forRequest() {
        return new RequestCounter();
    }

    public long puts() {
        return puts.sum();
    }

    /** Delete requests, whether or not they matched a key, and keys deleted with their lease. */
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
