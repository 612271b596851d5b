package turtlelab.node.transport.stats;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import turtlelab.node.base.TimeSource;

/** A meter of appends in one direction: their total count and recent rate. */
final class AppendRateMeter {
    /** The number of recent appends that the rate is based on, as in etcd. */
    private static final int WINDOW_SIZE = 200;

    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TimeSource time;
    private final Deque<Sample> newest = new ArrayDeque<>();
    private long bytes;
    private long count;

    private record Sample(long nanos, long bytes) {}

    AppendRateMeter(TimeSource time) {
        this.time = time;
    }

    synchronized void add(long size) {
        count++;
        bytes += size;
        newest.addLast(new Sample(time.nanos(), size));
        if (newest.size() > WINDOW_SIZE) {
            bytes -= newest.removeFirst().bytes;
        }
    }

    /** The current rates; 0 after a second without appends. */
    synchronized AppendTraffic.Rates rates() {
        var first = newest.peekFirst();
        var last = newest.peekLast();
        if (first == null || last == null || time.nanos() - last.nanos > QUIET_NANOS) {
            newest.clear();
            bytes = 0;
            return new AppendTraffic.Rates(count, 0, 0);
        }
        double seconds = Math.max(last.nanos - first.nanos, 1) / 1e9;
        return newest.size() < 2
                ? new AppendTraffic.Rates(count, 0, 0)
                : new AppendTraffic.Rates(count, newest.size() / seconds, bytes / seconds);
    }
}
