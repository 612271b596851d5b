package turtlelab.labctl.bench.workload;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A latency histogram with logarithmic buckets: at most 3 % error, in constant memory. Thread-safe.
 */
final class BenchHistogram {

    /** Buckets between a power of two and the next. */
    private static final int STEPS = 32;

    private static final int STEP_BITS = 5;

    private final AtomicLongArray counts = new AtomicLongArray(64 * STEPS);

    void add(long nanos) {
        counts.incrementAndGet(bucket(Math.max(0, nanos)));
    }

    long count() {
        long sum = 0;
        for (int i = 0; i < counts.length(); i++) {
            sum += counts.get(i);
        }
        return sum;
    }

    /**
     * The latency at this quantile, in nanoseconds; 0 if the histogram is empty.
     *
     * @param fraction between 0 and 1: 0.5 is the median
     */
    long quantile(double fraction) {
        long rank = (long) Math.ceil(count() * fraction);
        long seen = 0;
        for (int i = 0; i < counts.length(); i++) {
            seen += counts.get(i);
            if (seen >= rank && seen > 0) {
                return lowerBound(i);
            }
        }
        return 0;
    }

    private static int bucket(long nanos) {
        if (nanos < STEPS) {
            return (int) nanos;
        }
        int shift = 63 - Long.numberOfLeadingZeros(nanos) - STEP_BITS;
        return (shift + 1) * STEPS + (int) (nanos >> shift) - STEPS;
    }

    private static long lowerBound(int bucket) {
        if (bucket < STEPS) {
            return bucket;
        }
        int shift = bucket / STEPS - 1;
        return (long) (bucket % STEPS + STEPS) << shift;
    }
}
