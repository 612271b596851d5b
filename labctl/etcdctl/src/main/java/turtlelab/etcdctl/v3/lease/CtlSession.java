package turtlelab.etcdctl.v3.lease;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import turtlelab.common.base.Clock;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;

/** A session lease that a background thread keeps alive until it is closed. */
final class CtlSession implements AutoCloseable {

    private final Supplier<GrpcCluster> opener;
    private final Clock time;
    private final long lease;
    private final Duration ttl;
    private final CountDownLatch lost = new CountDownLatch(1);
    private final Thread renewer;

    private CtlSession(Supplier<GrpcCluster> opener, Clock time, long lease, Duration ttl) {
        this.opener = opener;
        this.time = time;
        this.lease = lease;
        this.ttl = ttl;
        this.renewer = Thread.ofVirtual().name("keepalive").start(this::keepAlive);
    }

    /** Opens a session; {@code opener} creates a client for each thread that needs one. */
    static CtlSession open(Supplier<GrpcCluster> opener, Clock time, long ttlSeconds) throws GrpcCallException {
        // Safe to retry: a lease whose response was lost simply expires.
        var grant = SessionCalls.acrossElection(opener, it -> new CtlLeaseClient(it).grant(ttlSeconds));
        return new CtlSession(opener, time, grant.getID(), Duration.ofSeconds(grant.getTTL()));
    }

    long lease() {
        return lease;
    }

    /** Waits until the lease is lost, which may be never. */
    void awaitLoss() throws InterruptedException {
        lost.await();
    }

    private void keepAlive() {
        try (var cluster = opener.get()) {
            new KeepAliveLoop(new CtlLeaseClient(cluster), time).run(lease, ttl, _ -> {});
            lost.countDown();
        } catch (InterruptedException _) { // the session was closed
            Thread.currentThread().interrupt();
        }
    }

    /** Revokes the lease, which releases everything held under it. */
    @Override
    public void close() {
        renewer.interrupt();
        try (var cluster = opener.get()) {
            new CtlLeaseClient(cluster).revoke(lease);
        } catch (GrpcCallException _) { // the lease will expire by itself
            lost.countDown();
        }
    }
}
