package turtlelab.etcdctl.client;

import java.time.Duration;

/**
 * The timeouts of a v3 client.
 *
 * @param dial for connecting to one endpoint
 * @param call for each call, across all endpoints
 * @param keepalive the idle time before a ping during a call; zero disables pings, and gRPC raises
 *     it to at least ten seconds, as in etcdctl
 * @param keepaliveTimeout how long to wait for the ping's acknowledgement before closing the
 *     connection; zero means gRPC's 20 seconds
 */
public record GrpcTimeouts(Duration dial, Duration call, Duration keepalive, Duration keepaliveTimeout) {

    /** Uses etcdctl's keepalive defaults. */
    public static GrpcTimeouts of(Duration dial, Duration call) {
        return new GrpcTimeouts(dial, call, Duration.ofSeconds(2), Duration.ofSeconds(6));
    }

    /** Returns a copy with another call timeout. */
    public GrpcTimeouts withCall(Duration limit) {
        return new GrpcTimeouts(dial, limit, keepalive, keepaliveTimeout);
    }
}
