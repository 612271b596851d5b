package turtlelab.node.grpc;

import java.time.Duration;

/**
 * The gRPC keepalive settings.
 *
 * @param minTime the minimum time between client pings; a faster client is disconnected with {@code
 *     too_many_pings} ({@code --grpc-keepalive-min-time}, 0 for gRPC's five minutes)
 * @param interval the idle time before the node pings ({@code --grpc-keepalive-interval}, 0 for
 *     never)
 * @param timeout how long a client has to respond ({@code --grpc-keepalive-timeout}, 0 for no
 *     limit)
 */
public record KeepalivePolicy(Duration minTime, Duration interval, Duration timeout) {
    /** etcd's defaults. */
    public static final KeepalivePolicy STANDARD =
            new KeepalivePolicy(Duration.ofSeconds(5), Duration.ofHours(2), Duration.ofSeconds(20));

    /** Whether the node pings at all. */
    public boolean pings() {
        return interval.isPositive() && timeout.isPositive();
    }
}
