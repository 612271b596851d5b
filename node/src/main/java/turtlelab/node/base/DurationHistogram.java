package turtlelab.node.base;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** A histogram of durations with bucket bounds that double, like etcd's. Thread-safe. */
public final class DurationHistogram {
    private static final double NANOS_PER_SECOND = 1e9;

    private final double[] bounds;
    private final AtomicLongArray counts;
    private final LongAdder nanos = new LongAdder();
    private final LongAdder wholeSeconds = new LongAdder();

    private DurationHistogram(double[] bounds) {
        this.bounds = bounds;
        this.counts = new AtomicLongArray(bounds.length);
    }

    /**
     * Creates an empty histogram.
     *
     * @param first the lowest bound, in seconds
     * @param doublings the number of finite bounds
     */
    public static DurationHistogram from(double first, int doublings) {
        var bounds = new double[doublings + 1];
        Arrays.setAll(bounds, i -> first * (1L << i));
        bounds[doublings] = Double.POSITIVE_INFINITY;
        return new DurationHistogram(bounds);
    }

    /** A histogram with etcd's disk buckets: a millisecond to eight seconds. */
    public static DurationHistogram ofDisk() {
        return from(0.001, 14);
    }

    /** Records one duration. */
    public void add(long tookNanos) {
        count(tookNanos / NANOS_PER_SECOND);
        nanos.add(tookNanos);
    }

    /** Records a duration that could overflow a long in nanoseconds. */
    public void addSeconds(long tookSeconds) {
        count((double) tookSeconds);
        wholeSeconds.add(tookSeconds);
    }

    private void count(double seconds) {
        int i = 0;
        while (seconds > bounds[i]) {
            i++;
        }
        counts.incrementAndGet(i);
    }

    /** Upper bounds in seconds, the last of them infinite. */
    public double[] bounds() {
        return bounds.clone();
    }

    /** The count of each bucket, not cumulative. */
    public long[] counts() {
        var copy = new long[bounds.length];
        Arrays.setAll(copy, counts::get);
        return copy;
    }

    /** The sum of all durations, in seconds. */
    public double seconds() {
        return wholeSeconds.sum() + nanos.sum() / NANOS_PER_SECOND;
    }
}
