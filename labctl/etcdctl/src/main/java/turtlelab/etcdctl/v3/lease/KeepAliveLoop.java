package turtlelab.etcdctl.v3.lease;

import java.time.Duration;
import java.util.function.Consumer;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.common.base.Clock;
import turtlelab.etcdctl.client.GrpcCallException;

/**
 * A loop that renews a lease after a third of its TTL, as etcd's client does. It retries failures
 * until the lease must have expired.
 */
record KeepAliveLoop(CtlLeaseClient calls, Clock time) {

    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int PARTS = 3;

    /**
     * Returns when the lease has expired, or must have.
     *
     * @param timeout the timeout for the first response
     * @param listener receives every successful renewal
     */
    void run(long id, Duration timeout, Consumer<LeaseKeepAliveResponse> listener) throws InterruptedException {
        long end = time.nanos() + timeout.toNanos();
        while (time.nanos() - end < 0) {
            long sentAt = time.nanos();
            try {
                var response = calls.keepAlive(id);
                if (response.getTTL() <= 0) {
                    return;
                }
                end = sentAt + Duration.ofSeconds(response.getTTL()).toNanos();
                listener.accept(response);
                time.pause(Duration.ofSeconds(response.getTTL()).dividedBy(PARTS));
            } catch (GrpcCallException _) {
                time.pause(RETRY);
            }
        }
    }
}
