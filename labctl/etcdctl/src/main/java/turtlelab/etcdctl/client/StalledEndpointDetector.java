package turtlelab.etcdctl.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/** A detector for paused servers, whose kernel accepts connections that are never served. */
final class StalledEndpointDetector {

    private static final Set<ConnectivityState> PENDING =
            EnumSet.of(ConnectivityState.IDLE, ConnectivityState.CONNECTING);

    private StalledEndpointDetector() {}

    /** Whether the channel is still connecting at the deadline; false if interrupted. */
    static boolean isStalled(Deadline limit, ManagedChannel channel) {
        try {
            var state = channel.getState(true);
            while (PENDING.contains(state)) {
                var changed = new CountDownLatch(1);
                channel.notifyWhenStateChanged(state, changed::countDown);
                if (!changed.await(limit.timeRemaining(NANOSECONDS), NANOSECONDS)) {
                    return true;
                }
                state = channel.getState(true);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the next call reports it
        }
        return false;
    }
}
