package turtlelab.node.http.v2.wire;

import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.listener.admission.MemoryQueue;
import turtlelab.node.listener.http.ClientConnection;

/**
 * The access of v2 responses to the {@link ResponseMemoryPool}. A response that is being sent holds one part of its
 * JSON, and keeps its values alive after the tree has replaced them. Responses with the same value count it once.
 * Thread-safe.
 */
public final class V2ResponseBudget {
    /** A part as text and as bytes, a TLS record, and the stack of the thread that writes. */
    static final int WRITER_BYTES = 80 * 1024;

    private final ResponseMemoryPool pool;
    private final MemoryQueue queue;

    /** How many responses hold each text. It is also the lock of all reservations. */
    private final IdentityHashMap<String, Integer> holders = new IdentityHashMap<>();

    public V2ResponseBudget(ResponseMemoryPool pool) {
        this.pool = pool;
        this.queue = pool.queue();
    }

    /** Returns an empty reservation for one request or watcher. */
    public Reservation open() {
        return new Reservation();
    }

    /** Whether one more request may wait for memory, within the limit on open streams. */
    public boolean mayWait() {
        return pool.mayWait(ResponseMemoryPool.HTTP_CALL_BYTES);
    }

    /** Returns the length of the texts that got their first holder or lost their last. */
    private long updateHolders(List<String> texts, int change) {
        long bytes = 0;
        for (var text : texts) {
            int count = holders.getOrDefault(text, 0) + change;
            var before = count == 0 ? holders.remove(text) : holders.put(text, count);
            if (before == null || count == 0) {
                bytes += text.length();
            }
        }
        return bytes;
    }

    /** The memory of one client's responses, one at a time, and its place in the queue. Closing gives up the place. */
    public final class Reservation implements AutoCloseable {
        private long refusedBytes;
        private CompletableFuture<MemoryQueue.Turn> turn = CompletableFuture.completedFuture(MemoryQueue.Turn.LEFT);
        private boolean isClosed;

        private Reservation() {}

        /** Acquires the memory of a response with these keys and values, which ends this client's turn. */
        boolean tryAcquire(List<String> texts) {
            synchronized (holders) {
                long bytes = WRITER_BYTES + updateHolders(texts, 1);
                if (!queue.tryAcquireOrOverdraw(this, bytes)) {
                    updateHolders(texts, -1);
                    refusedBytes = bytes;
                    return false;
                }
                queue.leave(this);
                return true;
            }
        }

        /** Disconnects a client that does not read sooner, once another response waits for memory. */
        void supervise(ClientConnection connection) {
            queue.whenAwaited(this, () -> connection.shortenIdleTimeout(pool.stallTimeout()));
        }

        void release(List<String> texts) {
            synchronized (holders) {
                queue.release(this, WRITER_BYTES + updateHolders(texts, -1));
            }
        }

        /**
         * Blocks a request until it may repeat the acquisition that was refused. It counts as an open stream meanwhile.
         *
         * @param keptBytes the keys and values that the request keeps alive
         */
        public void awaitTurn(ClientConnection connection, long keptBytes) throws IOException, InterruptedException {
            long bytes = ResponseMemoryPool.HTTP_CALL_BYTES + keptBytes;
            pool.streams().reserve(bytes);
            try {
                connection.awaitWhileConnected(joinQueue());
            } finally {
                pool.streams().release(bytes);
            }
        }

        /** Runs a task once it may repeat the acquisition that was refused, or once this is closed. */
        public void runInTurn(Runnable task, Executor threads) {
            var joined = joinQueue();
            Runnable useTurn = () -> {
                try {
                    task.run();
                } finally {
                    endTurn(joined);
                }
            };
            var _ = joined.thenRun(() -> threads.execute(useTurn)); // The future would hide an exception of the task.
        }

        private CompletableFuture<MemoryQueue.Turn> joinQueue() {
            synchronized (holders) {
                if (!isClosed) {
                    turn = queue.awaitTurn(this, refusedBytes);
                }
                return turn;
            }
        }

        /** Ends a turn that its task has not used, unless the task has begun to wait again. */
        @SuppressWarnings("ReferenceEquality") // Futures are compared by identity.
        private void endTurn(CompletableFuture<MemoryQueue.Turn> ended) {
            synchronized (holders) {
                if (turn == ended) {
                    queue.leave(this);
                }
            }
        }

        @Override
        public void close() {
            synchronized (holders) {
                isClosed = true;
                if (refusedBytes > 0) {
                    queue.leave(this);
                }
            }
        }
    }
}
