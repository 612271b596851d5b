package turtlelab.node.replica;

import java.time.Duration;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.replica.maintenance.QuotaMonitor;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.index.KeyMemory;

/**
 * The configuration of a replica.
 *
 * @param electionTimeout the cluster's; requests time out after five seconds plus two of these, as
 *     in etcd
 * @param quotaBytes how much live data the state file may hold; negative for no limit
 * @param maxCommandBytes larger commands are rejected, but applied if another member proposed them
 * @param slowApply a request that takes longer is logged
 * @param fatal called when the state file fails
 */
public record ReplicaSettings(
        MemberId self,
        ClusterId cluster,
        Duration electionTimeout,
        long quotaBytes,
        int maxCommandBytes,
        Duration slowApply,
        TimeSource time,
        FatalHandler fatal) {
    /** The largest command in bytes, as etcd's default {@code --max-request-bytes}. */
    public static final int MAX_COMMAND_BYTES = 1536 * 1024;

    /** The largest entry that members accept from each other, regardless of flags and heap size. */
    public static final int MAX_ENTRY_BYTES = 15 << 20;

    /** Requests in flight; more are rejected as overload. */
    static final int MAX_PENDING = 8192;

    /** Bytes of commands in flight; more are rejected as overload. */
    static final long MAX_PENDING_BYTES = 2 * HeapShares.REQUESTS;

    /** The bytes of keys and values that one response may hold. */
    static final long MAX_RESPONSE_BYTES = HeapShares.MAX_RESPONSE;

    private static final KeyMemory MAX_KEY_MEMORY = new KeyMemory(HeapShares.DATA, HeapShares.OFF_HEAP_KEYS);

    private static final Duration DEFAULT_SLOW_APPLY = Duration.ofMillis(100);

    /** Uses etcd's defaults for the size of a command and for a slow request. */
    public ReplicaSettings(
            MemberId self,
            ClusterId cluster,
            Duration electionTimeout,
            long quotaBytes,
            TimeSource time,
            FatalHandler fatal) {
        this(self, cluster, electionTimeout, quotaBytes, MAX_COMMAND_BYTES, DEFAULT_SLOW_APPLY, time, fatal);
    }

    /** The largest command that {@code --max-request-bytes} may allow here. */
    public static int commandBytesCeiling() {
        return Math.toIntExact(Math.min(HeapShares.REQUESTS, MAX_ENTRY_BYTES));
    }

    /** How long a request may take. */
    public Duration requestTimeout() {
        return requestTimeout(electionTimeout);
    }

    /** The request timeout for an election timeout, as in etcd. */
    public static Duration requestTimeout(Duration electionTimeout) {
        // Runs for every proposal, and multipliedBy goes through BigDecimal.
        return electionTimeout.plus(electionTimeout).plusSeconds(5);
    }

    /** As in etcd, a small {@code --max-request-bytes} does not narrow the v2 API. */
    int maxBytesOf(Command command) {
        return command instanceof Command.V2 || command instanceof Command.V2Auth
                ? Math.max(maxCommandBytes, Math.min(MAX_COMMAND_BYTES, commandBytesCeiling()))
                : maxCommandBytes;
    }

    QuotaMonitor.Limits limits() {
        return new QuotaMonitor.Limits(quotaBytes, MAX_KEY_MEMORY);
    }

    /** The monotonic deadline of a request that starts now. */
    long deadline() {
        return time.ofCluster().deadline(requestTimeout());
    }
}
