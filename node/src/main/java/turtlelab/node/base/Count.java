package turtlelab.node.base;

import java.util.concurrent.atomic.LongAdder;

/**
 * A monotonic counter that any thread may update and read without blocking.
 */
public final class Count {
    private final LongAdder sum = new LongAdder();

    public void one() {
        sum.increment();
    }

    public void add(long more) {
        sum.add(more);
    }

    public long sum() {
        return sum.sum();
    }
}
