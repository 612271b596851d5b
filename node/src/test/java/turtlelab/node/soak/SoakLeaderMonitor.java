package turtlelab.node.soak;

import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import turtlelab.api.StatusRequest;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakMember;

/** A monitor that polls for the leader, counts elections and measures leaderless time. */
final class SoakLeaderMonitor implements AutoCloseable {
    private static final long STEP_NANOS = 50_000_000;
    private static final int TIMEOUT_MILLIS = 300;

    private final SoakCluster soakCluster;
    private final Thread thread;
    private final AtomicInteger elections = new AtomicInteger();
    private volatile long longestNanos;
    private volatile boolean closed;
    private long term;

    SoakLeaderMonitor(SoakCluster soakCluster) {
        this.soakCluster = soakCluster;
        this.thread = Thread.ofVirtual().name("reign").start(this::watch);
    }

    private void watch() {
        long seen = System.nanoTime();
        while (!closed) {
            if (soakCluster.all().stream().anyMatch(this::isLeader)) {
                longestNanos = Math.max(longestNanos, System.nanoTime() - seen);
                seen = System.nanoTime();
            }
            LockSupport.parkNanos(STEP_NANOS);
        }
    }

    private boolean isLeader(SoakMember member) {
        if (!member.isUp()) {
            return false;
        }
        try {
            var status = member.maintenance()
                    .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .status(StatusRequest.getDefaultInstance());
            boolean isLeader = status.getLeader() == status.getHeader().getMemberId();
            if (isLeader && status.getRaftTerm() != term) {
                term = status.getRaftTerm();
                elections.incrementAndGet();
            }
            return isLeader;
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
