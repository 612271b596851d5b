package turtlelab.node.grpc;

import java.time.Duration;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.listener.admission.MemoryQueue;

/**
 * The memory budget for the responses of unary v3 calls and of v2, from reading their data until they are sent. A
 * response that does not fit waits for as long as its client does. It holds none of this memory meanwhile, so waiters
 * cannot deadlock, and it counts as an open stream, which bounds their number. Thread-safe and non-blocking.
 */
public final class ResponseMemoryPool {
    /** The heap of an HTTP/1 request whose response waits: Jetty's objects and the stack of its thread. */
    public static final int HTTP_CALL_BYTES = 24 * 1024;

    /** A range that is sent from disk fits into this, so that it is served even if the total is used up. */
    private static final long MIN_RESERVE = 6 << 20;

    private final HeapAccount memory;
    private final MemoryQueue queue;
    private final OpenStreams streams;
    private final Duration stallTimeout;

    public ResponseMemoryPool(RequestLimits limits) {
        this(limits, new OpenStreams(HeapShares.STREAMS));
    }

    public ResponseMemoryPool(RequestLimits limits, OpenStreams streams) {
        this.memory = HeapTotal.OF_PROCESS.openPriorityAccount(
                limits.responseBytes(), Math.max(HeapShares.MESSAGE_RESERVE, MIN_RESERVE));
        this.queue = new MemoryQueue(memory);
        this.streams = streams;
        this.stallTimeout = limits.stallTimeout();
    }

    /**
     * Returns an empty reservation for one call.
     *
     * @param copies how many times its size the response takes in the call's transport
     * @param callBytes the memory of the call itself while it waits, unless that is counted already
     */
    public MemoryReservation open(int copies, int callBytes) {
        return new MemoryReservation(this, copies, callBytes);
    }

    /** How long a client may read nothing while other responses wait for its memory. */
    public Duration stallTimeout() {
        return stallTimeout;
    }

    /** The number of calls that wait for memory. */
    public int waiterCount() {
        return queue.waiterCount();
    }

    /** Whether a call that takes this much may wait within the limit on open streams. The first waiter always may. */
    public boolean mayWait(long callBytes) {
        return streams.hasRoomFor(callBytes) || waiterCount() == 0;
    }

    HeapAccount memory() {
        return memory;
    }

    public MemoryQueue queue() {
        return queue;
    }

    /** The account of open streams, in which waiting calls count. */
    public OpenStreams streams() {
        return streams;
    }
}
