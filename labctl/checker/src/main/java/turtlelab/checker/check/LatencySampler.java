package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.RunTimeline;

/** A sampler of latency and errors over time. Percentiles are rounded up by at most 9%. */
final class LatencySampler {

    private static final int MAX_SAMPLES = 240;
    private static final long MIN_WIDTH = 500_000_000;
    private static final double BUCKET_RATIO = Math.pow(2, 1 / 8.0);
    private static final int BUCKETS = 8 * 40;

    private final NavigableMap<Long, Histogram> histograms = new TreeMap<>();
    private long width = MIN_WIDTH;

    private static final class Histogram {
        final int[] buckets = new int[BUCKETS];
        long served;
        long errors;

        long percentile(double share) {
            long left = (long) Math.ceil(share * served);
            int bucket = -1;
            while (left > 0) {
                left -= buckets[++bucket];
            }
            return bucket < 0 ? 0 : Math.round(Math.pow(BUCKET_RATIO, bucket));
        }
    }

    /** Call it before the first operation. */
    void expectLength(long length) {
        width = MIN_WIDTH * Math.max(1, Math.ceilDiv(length, MIN_WIDTH * MAX_SAMPLES));
    }

    void add(HistoryLine.Operation operation) {
        long index = Math.clamp(operation.until() / width, 0L, MAX_SAMPLES);
        var histogram = histograms.computeIfAbsent(index, _ -> new Histogram());
        if (operation.reply().served()) {
            double latency = (double) Math.max(1, operation.until() - operation.at());
            int bucket = (int) Math.ceil(Math.log(latency) / Math.log(BUCKET_RATIO));
            histogram.buckets[Math.min(bucket, BUCKETS - 1)]++;
            histogram.served++;
        } else {
            histogram.errors++;
        }
    }

    List<RunTimeline.Sample> samples() {
        var samples = new ArrayList<RunTimeline.Sample>();
        histograms.forEach((index, it) -> samples.add(new RunTimeline.Sample(
                index * width,
                (index + 1) * width,
                it.served + it.errors,
                it.errors,
                it.percentile(0.5),
                it.percentile(0.99))));
        return samples;
    }
}
