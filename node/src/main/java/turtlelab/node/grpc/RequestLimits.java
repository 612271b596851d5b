package turtlelab.node.grpc;

import java.time.Duration;
import turtlelab.node.base.HeapShares;
import turtlelab.node.listener.admission.MemoryQueue;

/**
 * The limits on single requests and on all requests together.
 *
 * @param maxTxnOps operations in a transaction ({@code --max-txn-ops})
 * @param maxRequestBytes size of a write request ({@code --max-request-bytes})
 * @param responseBytes the memory budget of all unsent KV responses
 * @param requestBytes the memory budget of all large requests in progress, and separately of all
 *     small ones
 * @param waitTimeout how long large requests wait for memory
 * @param stallTimeout how long a client may read nothing while other responses wait for its memory
 * @param maxStreams gRPC calls open on one connection, 0 for no limit ({@code
 *     --max-concurrent-streams})
 */
public record RequestLimits(
        int maxTxnOps,
        int maxRequestBytes,
        long responseBytes,
        long requestBytes,
        Duration waitTimeout,
        Duration stallTimeout,
        int maxStreams) {
    private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(5);

    /** etcd's defaults: 128 operations, 1.5 MiB. */
    public static final RequestLimits STANDARD = new RequestLimits(128, 1_572_864);

    private static final int TRANSPORT_OVERHEAD = 512 * 1024;

    /** Uses the memory budgets derived from this process's heap. */
    public RequestLimits(int maxTxnOps, int maxRequestBytes) {
        this(maxTxnOps, maxRequestBytes, HeapShares.RESPONSES, HeapShares.REQUESTS, WAIT_TIMEOUT);
    }

    /** Sets no limit on concurrent streams. */
    public RequestLimits(
            int maxTxnOps, int maxRequestBytes, long responseBytes, long requestBytes, Duration waitTimeout) {
        this(maxTxnOps, maxRequestBytes, responseBytes, requestBytes, waitTimeout, MemoryQueue.STALL_TIMEOUT, 0);
    }

    public RequestLimits withMaxStreams(int max) {
        return new RequestLimits(
                maxTxnOps, maxRequestBytes, responseBytes, requestBytes, waitTimeout, stallTimeout, max);
    }

    /** The largest message that is read from a connection at all. */
    public int maxMessageBytes() {
        return maxRequestBytes + TRANSPORT_OVERHEAD;
    }
}
