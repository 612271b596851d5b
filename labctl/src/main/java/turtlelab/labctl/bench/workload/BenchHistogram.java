package turtlelab.labctl.bench.workload;

import org.HdrHistogram.ConcurrentHistogram;

/** A latency histogram with at most 1 % error. Thread-safe. */
final class BenchHistogram {
    private final ConcurrentHistogram nanos = new ConcurrentHistogram(2);

    void add(long latency) {
        nanos.recordValue(Math.max(0, latency));
    }

    long count() {
        return nanos.getTotalCount();
    }

    /** The latency in nanoseconds at a quantile between 0 and 1; 0 if the histogram is empty. */
    long quantile(double fraction) {
        return nanos.lowestEquivalentValue(nanos.getValueAtPercentile(fraction * 100));
    }
}
