package turtlelab.node.replica.upkeep;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import turtlelab.node.state.sum.Cut;

/**
 * The last few hash checkpoints of this member, for the corruption check. A request for a future checkpoint waits briefly; one that was skipped by installing a leader's snapshot is reported as missing. Thread-safe.
 */
final class Cuts {
    private static final int KEPT = 4;
    private static final int MOST_WAITING = 64;
    private static final int PATIENCE_SECONDS = 5;

    private final TreeMap<Long, Cut> made = new TreeMap<>();
    private final TreeMap<Long, CompletableFuture<Optional<Cut>>> awaited = new TreeMap<>();

    void add(Cut cut) {
        note(cut)
                .forEach(
                        (index, who) ->
                                who.complete(
                                        index == cut.index()
                                                ? Optional.of(cut)
                                                : Optional.empty()));
    }

    /**
 * Stores the checkpoint and returns the waiters that are now due.
 */
    private synchronized Map<Long, CompletableFuture<Optional<Cut>>> note(Cut cut) {
        made.put(cut.index(), cut);
        if (made.size() > KEPT) {
            made.pollFirstEntry();
        }
        var reached = awaited.headMap(cut.index(), true);
        var due = new TreeMap<>(reached);
        reached.clear();
        return due;
    }

    /**
 * The checkpoint after an entry; empty if there is none, or on timeout.
 */
    synchronized CompletableFuture<Optional<Cut>> at(long index) {
        var cut = made.get(index);
        var isOver = !made.isEmpty() && made.lastKey() > index;
        if (cut != null || isOver || awaited.size() >= MOST_WAITING) {
            return CompletableFuture.completedFuture(Optional.ofNullable(cut));
        }
        return awaited.computeIfAbsent(index, this::await).copy();
    }

    private CompletableFuture<Optional<Cut>> await(long index) {
        var answer = new CompletableFuture<Optional<Cut>>();
        var _ =
                answer.completeOnTimeout(Optional.empty(), PATIENCE_SECONDS, TimeUnit.SECONDS)
                        .thenRun(() -> forget(index, answer));
        return answer;
    }

    private synchronized void forget(long index, CompletableFuture<Optional<Cut>> answer) {
        awaited.remove(index, answer);
    }
}
