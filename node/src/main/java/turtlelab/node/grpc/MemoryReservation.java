package turtlelab.node.grpc;

import com.google.protobuf.Message;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.listener.admission.MemoryQueue;
import turtlelab.node.state.ResponseBudget;

/**
 * The memory of one call's response in the {@link ResponseMemoryPool}. The call's transport opens it, and closes it
 * when the response is sent or discarded. Closing is idempotent. Thread-safe and non-blocking.
 */
public final class MemoryReservation implements ResponseBudget, AutoCloseable {
    /** A response of this size is not counted, since the number of requests bounds such responses. */
    static final int FREE_BYTES = 16 * 1024;

    /** Memory is reserved in steps, not for each key. */
    private static final int STEP_BYTES = 16 * 1024;

    private final ResponseMemoryPool pool;
    private final int copies;
    private final int callBytes;

    private long used;
    private long counted;

    /** The size that the response had reached when the pool refused it more; 0 if it has not. */
    private long refusedBytes;

    private boolean isQueued;
    private boolean hasWaited;
    private boolean isAbandoned;
    private boolean isClosed;
    private Optional<RangeParts> parts = Optional.empty();

    MemoryReservation(ResponseMemoryPool pool, int copies, int callBytes) {
        this.pool = pool;
        this.copies = copies;
        this.callBytes = callBytes;
    }

    /** Reserves memory for keys and values, including their copies in the transport. */
    @Override
    public boolean tryReserve(long bytes) {
        return tryGrow(copies * bytes);
    }

    /** How many times its size the response takes in the call's transport. */
    int copies() {
        return copies;
    }

    /** The budget for the positions and batches of a range that is sent from disk, which no transport copies. */
    ResponseBudget forScan() {
        return new ResponseBudget() {
            @Override
            public boolean tryReserve(long bytes) {
                return tryGrow(bytes);
            }

            // This leaves a third of the pool to the responses that need it.
            @Override
            public boolean tryReserveSpare(long bytes) {
                return pool.memory().used() + bytes <= pool.memory().limit() / 3 * 2 && tryGrow(bytes);
            }
        };
    }

    /** Tops the reservation up to the size of a finished response. */
    synchronized boolean tryCover(Message response) {
        return tryGrow(Math.max(0, (long) copies * response.getSerializedSize() - used));
    }

    private synchronized boolean tryGrow(long bytes) {
        long wanted = used + bytes;
        if (wanted > FREE_BYTES && wanted > counted) {
            long step = roundUp(wanted - counted);
            if (isClosed || !pool.queue().tryAcquire(this, step)) {
                refusedBytes = wanted;
                return false;
            }
            counted += step;
        }
        used = wanted;
        return true;
    }

    private static long roundUp(long bytes) {
        return Math.ceilDiv(bytes, STEP_BYTES) * STEP_BYTES;
    }

    /** Whether the pool has refused memory that it may have later. */
    synchronized boolean isWorthWaiting() {
        return refusedBytes > 0 && refusedBytes <= pool.memory().limit();
    }

    /** Whether the call may join the queue within the limit on open streams. */
    boolean mayWait() {
        return pool.mayWait(callBytes);
    }

    /** Releases everything, and waits for the memory that was refused. The turn lasts until {@link #leaveQueue}. */
    synchronized CompletableFuture<MemoryQueue.Turn> awaitTurn() {
        // A response that is refused again has many keys. A generous step saves attempts, each of which reads them.
        long wanted = roundUp(refusedBytes + (isQueued ? Math.min(refusedBytes, RangeParts.MAX_WHOLE_BYTES) : 0));
        releaseAll();
        if (isAbandoned) {
            return CompletableFuture.completedFuture(MemoryQueue.Turn.LEFT);
        }
        if (!isQueued) {
            pool.streams().reserve(callBytes);
            isQueued = true;
            hasWaited = true;
        }
        return pool.queue().awaitTurn(this, wanted);
    }

    synchronized void leaveQueue() {
        if (isQueued) {
            isQueued = false;
            pool.streams().release(callBytes);
            pool.queue().leave(this);
        }
    }

    /** Whether the call has had to wait for memory. Only its client limits its time from then on. */
    public synchronized boolean hasWaited() {
        return hasWaited;
    }

    /** Ends this wait and all later ones, because the client has given up. */
    public synchronized void abandon() {
        isAbandoned = true;
        leaveQueue();
    }

    /** Runs a short listener once, if another response waits for memory before this one is closed. */
    public synchronized void whenAwaited(Runnable listener) {
        if (counted > 0) {
            pool.queue().whenAwaited(this, listener);
        }
    }

    /** Takes over an open range. */
    synchronized void attach(RangeParts open) {
        parts = Optional.of(open);
    }

    /** The keys that the response message omits for their size; readable until this is closed. */
    public synchronized Optional<RangeParts> parts() {
        return parts;
    }

    public synchronized boolean isClosed() {
        return isClosed;
    }

    private void releaseAll() {
        parts.ifPresent(it -> it.scan().close());
        parts = Optional.empty();
        if (counted > 0) {
            pool.queue().release(this, counted);
        }
        counted = 0;
        used = 0;
        refusedBytes = 0;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        releaseAll();
        abandon();
    }
}
