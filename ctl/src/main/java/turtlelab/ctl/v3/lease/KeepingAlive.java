package turtlelab.ctl.v3.lease;

import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import java.time.Duration;
import java.util.function.Consumer;
import turtlelab.ctl.client.CallFailed;
import turtlelab.join.base.Clock;

/**
 * A loop that renews a lease after a third of its TTL, as etcd's client does. It retries failures until the lease must have expired.
 */
record KeepingAlive(LeaseCalls calls, Clock time) {

    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int PARTS = 3;

    /**
 * Returns when the lease has expired, or must have.
 * @param patience the timeout for the first response
 * @param told receives every successful renewal
 */
    void run(long id, Duration patience, Consumer<LeaseKeepAliveResponse> told)
            throws InterruptedException {
        long end = time.nanos() + patience.toNanos();
        while (time.nanos() - end < 0) {
            long asked = time.nanos();
            try {
                var answer = calls.keepAlive(id);
                if (answer.getTTL() <= 0) {
                    return;
                }
                end = asked + Duration.ofSeconds(answer.getTTL()).toNanos();
                told.accept(answer);
                time.pause(Duration.ofSeconds(answer.getTTL()).dividedBy(PARTS));
            } catch (CallFailed _) {
                time.pause(RETRY);
            }
        }
    }
}
