package turtlelab.node.transport.stats;

import java.util.ArrayDeque;
import java.util.Deque;
import turtlelab.node.base.TimeSource;

/**
 * The leader's tracker of one follower's acknowledgements. An append succeeds when the follower has
 * its entries on disk, which gives a latency sample. It fails if the connection is lost first, or
 * if too many later appends are pending.
 */
final class FollowerAckTracker {
    static final int MAX_WAITING = 1024;

    private static final double NANOS_PER_MILLI = 1e6;

    private final TimeSource time;
    private final Deque<Sent> waiting = new ArrayDeque<>();
    private boolean reachable = true;
    private long failures;
    private long successes;
    private double current;
    private double sum;
    private double sumOfSquares;
    private double minimum;
    private double maximum;

    private record Sent(long lastIndex, long nanos) {}

    FollowerAckTracker(TimeSource time) {
        this.time = time;
    }

    synchronized void sent(long lastIndex) {
        if (!reachable || waiting.size() == MAX_WAITING) {
            failures++;
        }
        if (reachable) {
            if (waiting.size() == MAX_WAITING) {
                waiting.removeFirst();
            }
            waiting.addLast(new Sent(lastIndex, time.nanos()));
        }
    }

    /** Everything up to {@code match} is on the follower's disk. */
    synchronized void accepted(long match) {
        reachable = true;
        while (!waiting.isEmpty() && waiting.getFirst().lastIndex <= match) {
            succeeded(waiting.removeFirst());
        }
    }

    /** The oldest append was rejected, which still counts as a response. */
    synchronized void refused() {
        reachable = true;
        if (!waiting.isEmpty()) {
            succeeded(waiting.removeFirst());
        }
    }

    synchronized void reached() {
        reachable = true;
    }

    synchronized void lost() {
        reachable = false;
        failures += waiting.size();
        waiting.clear();
    }

    /** Discards the pending appends when this member is no longer the leader. */
    synchronized void clearPending() {
        waiting.clear();
    }

    private void succeeded(Sent sent) {
        current = (time.nanos() - sent.nanos) / NANOS_PER_MILLI;
        minimum = successes == 0 ? current : Math.min(minimum, current);
        maximum = Math.max(maximum, current);
        sum += current;
        sumOfSquares += current * current;
        successes++;
    }

    synchronized AppendTraffic.Follower stats() {
        double average = successes == 0 ? 0 : sum / successes;
        double variance = successes == 0 ? 0 : sumOfSquares / successes - average * average;
        return new AppendTraffic.Follower(
                new AppendTraffic.Latency(current, average, Math.sqrt(Math.max(variance, 0)), minimum, maximum),
                failures,
                successes);
    }
}
