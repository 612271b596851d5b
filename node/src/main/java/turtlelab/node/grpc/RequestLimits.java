package turtlelab.node.grpc;

import java.time.Duration;
import turtlelab.node.base.HeapShares;

/**
 * How much one request may ask for, and all of them together.
 *
 * @param maxTxnOps operations in a transaction ({@code --max-txn-ops})
 * @param maxRequestBytes size of a request that changes something ({@code --max-request-bytes})
 * @param answerBytes what all answers of the key space may hold together until they are sent
 * @param requestBytes what all large requests may hold together until they are answered, and all
 *     small ones as well
 * @param patience how long large ones wait for others
 * @param maxStreams gRPC calls open on one connection, 0 for any number ({@code
 *     --max-concurrent-streams})
 */
public record RequestLimits(
        int maxTxnOps,
        int maxRequestBytes,
        long answerBytes,
        long requestBytes,
        Duration patience,
        int maxStreams) {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** etcd's defaults: 128 operations, 1.5 MiB. */
    public static final RequestLimits STANDARD = new RequestLimits(128, 1_572_864);

    private static final int TRANSPORT_OVERHEAD = 512 * 1024;

    /** With what this process has for all. */
    public RequestLimits(int maxTxnOps, int maxRequestBytes) {
        this(maxTxnOps, maxRequestBytes, HeapShares.ANSWERS, HeapShares.REQUESTS, PATIENCE);
    }

    /** With any number of calls. */
    public RequestLimits(
            int maxTxnOps,
            int maxRequestBytes,
            long answerBytes,
            long requestBytes,
            Duration patience) {
        this(maxTxnOps, maxRequestBytes, answerBytes, requestBytes, patience, 0);
    }

    public RequestLimits withMaxStreams(int most) {
        return new RequestLimits(
                maxTxnOps, maxRequestBytes, answerBytes, requestBytes, patience, most);
    }

    /** The largest message that is read from a connection at all. */
    public int maxMessageBytes() {
        return maxRequestBytes + TRANSPORT_OVERHEAD;
    }
}
