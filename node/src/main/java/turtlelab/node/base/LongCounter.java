package turtlelab.node.base;

import java.util.concurrent.atomic.LongAdder;

/** A monotonic counter that any thread may update and read without blocking. */
public final class LongCounter {
    private final LongAdder sum = new LongAdder();

    public void increment() {
        sum.increment();
    }

    public void add(long delta) {
        sum.add(delta);
    }

    public long sum() {
        return sum.sum();
    }
}
