package turtlelab.ctl.v3.lease;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.GrpcCluster;
import turtlelab.join.base.Clock;

/**
 * A session lease that a background thread keeps alive until it is closed.
 */
final class Session implements AutoCloseable {

    private final Supplier<GrpcCluster> opener;
    private final Clock time;
    private final long lease;
    private final Duration ttl;
    private final CountDownLatch over = new CountDownLatch(1);
    private final Thread keeper;

    private Session(Supplier<GrpcCluster> opener, Clock time, long lease, Duration ttl) {
        this.opener = opener;
        this.time = time;
        this.lease = lease;
        this.ttl = ttl;
        this.keeper = Thread.ofVirtual().name("keepalive").start(this::keepAlive);
    }

    /**
 * Opens a session; {@code opener} creates a client for each thread that needs one.
 */
    static Session open(Supplier<GrpcCluster> opener, Clock time, long ttlSeconds)
            throws CallFailed {
        // Safe to retry: a lease whose response was lost simply expires.
        var grant = Waiting.acrossElection(opener, it -> new LeaseCalls(it).grant(ttlSeconds));
        return new Session(opener, time, grant.getID(), Duration.ofSeconds(grant.getTTL()));
    }

    long lease() {
        return lease;
    }

    /** Waits until the lease is lost, which may be never. */
    void awaitLoss() throws InterruptedException {
        over.await();
    }

    private void keepAlive() {
        try (var cluster = opener.get()) {
            new KeepingAlive(new LeaseCalls(cluster), time).run(lease, ttl, _ -> {});
            over.countDown();
        } catch (InterruptedException _) { // the session was closed
            Thread.currentThread().interrupt();
        }
    }

    /**
 * Revokes the lease, which releases everything held under it.
 */
    @Override
    public void close() {
        keeper.interrupt();
        try (var cluster = opener.get()) {
            new LeaseCalls(cluster).revoke(lease);
        } catch (CallFailed _) { // the lease will expire by itself
            over.countDown();
        }
    }
}
