package turtlelab.node.night;

import io.etcd.jetcd.api.StatusRequest;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import turtlelab.node.night.cluster.Turtle;
import turtlelab.node.night.cluster.Turtles;

/**
 * A monitor that polls for the leader, counts elections and measures leaderless time.
 */
final class Reign implements AutoCloseable {
    private static final long STEP_NANOS = 50_000_000;
    private static final int PATIENCE_MILLIS = 300;

    private final Turtles turtles;
    private final Thread thread;
    private final AtomicInteger elections = new AtomicInteger();
    private volatile long longestNanos;
    private volatile boolean closed;
    private long term;

    Reign(Turtles turtles) {
        this.turtles = turtles;
        this.thread = Thread.ofVirtual().name("reign").start(this::watch);
    }

    private void watch() {
        long seen = System.nanoTime();
        while (!closed) {
            if (turtles.all().stream().anyMatch(this::leads)) {
                longestNanos = Math.max(longestNanos, System.nanoTime() - seen);
                seen = System.nanoTime();
            }
            LockSupport.parkNanos(STEP_NANOS);
        }
    }

    private boolean leads(Turtle member) {
        if (!member.isUp()) {
            return false;
        }
        try {
            var status =
                    member.upkeep()
                            .withDeadlineAfter(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                            .status(StatusRequest.getDefaultInstance());
            boolean leads = status.getLeader() == status.getHeader().getMemberId();
            if (leads && status.getRaftTerm() != term) {
                term = status.getRaftTerm();
                elections.incrementAndGet();
            }
            return leads;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    int elections() {
        return elections.get();
    }

    double longestSeconds() {
        return longestNanos / 1e9;
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        thread.interrupt();
        thread.join(1000);
    }
}
