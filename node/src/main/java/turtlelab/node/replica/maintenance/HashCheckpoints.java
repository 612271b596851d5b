package turtlelab.node.replica.maintenance;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import turtlelab.node.state.corruption.HashCheckpoint;

/**
 * The last few hash checkpoints of this member, for the corruption check. A request for a future
 * checkpoint waits briefly; one that was skipped by installing a leader's snapshot is reported as
 * missing. Thread-safe.
 */
final class HashCheckpoints {
    private static final int MAX_RETAINED = 4;
    private static final int MAX_WAITING = 64;
    private static final int TIMEOUT_SECONDS = 5;

    /** Soft, since each keeps a version of the whole v2 tree on the heap. */
    @GuardedBy("this")
    private final TreeMap<Long, SoftReference<HashCheckpoint>> checkpoints = new TreeMap<>();

    @GuardedBy("this")
    private final TreeMap<Long, CompletableFuture<Optional<HashCheckpoint>>> awaited = new TreeMap<>();

    void add(HashCheckpoint checkpoint) {
        store(checkpoint)
                .forEach((index, waiter) ->
                        waiter.complete(index == checkpoint.index() ? Optional.of(checkpoint) : Optional.empty()));
    }

    /** Stores the checkpoint and returns the waiters that are now due. */
    private synchronized Map<Long, CompletableFuture<Optional<HashCheckpoint>>> store(HashCheckpoint checkpoint) {
        checkpoints.put(checkpoint.index(), new SoftReference<>(checkpoint));
        if (checkpoints.size() > MAX_RETAINED) {
            checkpoints.pollFirstEntry();
        }
        var reached = awaited.headMap(checkpoint.index(), true);
        var due = new TreeMap<>(reached);
        reached.clear();
        return due;
    }

    /** The checkpoint after an entry; empty if there is none, or on timeout. */
    synchronized CompletableFuture<Optional<HashCheckpoint>> at(long index) {
        var stored = checkpoints.get(index);
        var isOver = !checkpoints.isEmpty() && checkpoints.lastKey() > index;
        if (stored != null || isOver || awaited.size() >= MAX_WAITING) {
            return CompletableFuture.completedFuture(Optional.ofNullable(stored).map(SoftReference::get));
        }
        return awaited.computeIfAbsent(index, this::await).copy();
    }

    private CompletableFuture<Optional<HashCheckpoint>> await(long index) {
        var result = new CompletableFuture<Optional<HashCheckpoint>>();
        var _ = result.completeOnTimeout(Optional.empty(), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenRun(() -> forget(index, result));
        return result;
    }

    private synchronized void forget(long index, CompletableFuture<Optional<HashCheckpoint>> result) {
        awaited.remove(index, result);
    }
}
