package turtlelab.node.grpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.listener.admission.ByteSemaphore;

/**
 * A memory budget for all responses, from reading their data until they are sent, so that many
 * large ones cannot exhaust the heap. Small responses are not counted: the number of requests
 * bounds them. A waiting call holds no memory, so waiters cannot deadlock. Thread-safe and
 * non-blocking.
 */
public final class ResponseMemoryPool {
    /** The response size that needs no reservation. */
    static final int FREE_BYTES = 16 * 1024;

    /** Memory is reserved in steps, not for each key. */
    private static final int STEP_BYTES = 16 * 1024;

    private static final int MAX_WAITING = 1024;

    private final ByteSemaphore memory;
    private final long timeoutMillis;

    /**
     * @param bytes the budget for all responses
     * @param timeout the total time that one call may wait for memory
     */
    public ResponseMemoryPool(long bytes, Duration timeout) {
        this.memory = new ByteSemaphore(
                HeapTotal.OF_PROCESS.openPriorityAccount(bytes, HeapShares.MESSAGE_RESERVE), MAX_WAITING);
        this.timeoutMillis = timeout.toMillis();
    }

    /** Returns an empty share for one call. */
    public Share share() {
        return new Share();
    }

    /** Counts a large response that has no reservation yet, such as a list of users, or refuses it. */
    <A extends Message> RpcResult<A> reserveFor(RpcResult<A> result) {
        if (result instanceof RpcResult.Ok<A>(var message, var held)
                && held.equals(MemoryReservation.NONE)
                && message.getSerializedSize() > FREE_BYTES) {
            var share = share();
            return share.tryReserve(message.getSerializedSize())
                    ? new RpcResult.Ok<>(message, share)
                    : RpcResult.failed(EtcdError.ANSWERS_CROWDED);
        }
        return result;
    }

    /** The bytes currently reserved. */
    long reserved() {
        return memory.used();
    }

    /** The memory reservation of one call's response. */
    public final class Share implements MemoryReservation {
        @GuardedBy("this")
        private long used;

        @GuardedBy("this")
        private long counted;

        @GuardedBy("this")
        private boolean closed;

        @GuardedBy("this")
        private Optional<RangeParts> parts = Optional.empty();

        @GuardedBy("this")
        private @Nullable CompletableFuture<Boolean> timeout;

        @Override
        public synchronized boolean tryReserve(long more) {
            if (closed) {
                return false;
            }
            long want = used + more;
            if (want > FREE_BYTES && want > counted) {
                long step = Math.ceilDiv(want - counted, STEP_BYTES) * STEP_BYTES;
                if (!memory.tryAcquire(step)) {
                    return false;
                }
                counted += step;
            }
            used = want;
            return true;
        }

        /** Leaves a third of the pool to the responses that need it. */
        @Override
        public boolean tryReserveSpare(long more) {
            return memory.used() + more <= memory.capacity() / 3 * 2 && tryReserve(more);
        }

        /**
         * Releases everything and waits for a larger reservation, for a retry; completes with false
         * if none is granted.
         */
        public CompletableFuture<Boolean> awaitMore() {
            long need;
            CompletableFuture<Boolean> end;
            synchronized (this) {
                need = counted + STEP_BYTES;
                if (timeout == null) {
                    timeout = new CompletableFuture<Boolean>()
                            .completeOnTimeout(false, timeoutMillis, TimeUnit.MILLISECONDS);
                }
                end = timeout;
            }
            releaseAll();
            var granted = memory.acquire(need);
            var _ = end.thenRun(() -> memory.cancel(granted));
            return granted.thenApply(has -> has && hold(need));
        }

        /** Takes over an open range. */
        synchronized void attach(RangeParts open) {
            parts = Optional.of(open);
        }

        @Override
        public synchronized Optional<RangeParts> parts() {
            return parts;
        }

        private boolean hold(long reserved) {
            synchronized (this) {
                if (!closed) {
                    counted += reserved;
                    return true;
                }
            }
            memory.release(reserved);
            return false;
        }

        private void releaseAll() {
            long all;
            synchronized (this) {
                all = counted;
                counted = 0;
                used = 0;
            }
            memory.release(all);
        }

        @Override
        public void close() {
            synchronized (this) {
                closed = true;
                parts.ifPresent(it -> it.scan().close());
                parts = Optional.empty();
            }
            releaseAll();
        }
    }
}
