package turtlelab.node.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.concurrent.SlowWarning;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.RaftRefusal;

/**
 * A batcher of ReadIndex requests. Readers that arrive while a round is in flight share the next
 * one, so consensus sees one request at a time. Consensus retransmits by itself, so a round stays
 * open until it is answered or its last reader has timed out. Readers then wait until this member
 * has applied the index. Thread-safe; the lock is held only briefly.
 */
final class ReadIndexBatcher {

    /** After this time etcd sends its request again, and warns. */
    private static final Duration SLOW_ROUND = Duration.ofMillis(500);

    private final SlowWarning slowWarning;
    private final SlowWarning timeoutWarning;
    private final LeaderTracker leaderTracker;
    private final CompletionExecutor completions;
    private volatile boolean anyConfirmed;
    private final long timeoutNanos;

    @GuardedBy("this")
    private final PriorityQueue<Confirmed> confirmed =
            new PriorityQueue<>((one, other) -> Long.compare(one.index, other.index));

    @GuardedBy("this")
    private List<Reader> queued = new ArrayList<>();

    @GuardedBy("this")
    private @Nullable Round inFlight;

    @GuardedBy("this")
    private int readers;

    private final LongAdder slow = new LongAdder();
    private final LongAdder failed = new LongAdder();

    @GuardedBy("this")
    private long applied;

    private record Reader(CompletableFuture<Outcome.ReadIndex> future, long deadline) {}

    private record Confirmed(long index, List<Reader> readers) {}

    /** One ReadIndex request and the readers that wait for it. */
    private static final class Round {
        private final List<Reader> readers;

        /** When the round began, or was last reported as slow. */
        private long since;

        Round(List<Reader> readers, long since) {
            this.since = since;
            this.readers = readers;
        }
    }

    ReadIndexBatcher(LeaderTracker leaderTracker, CompletionExecutor completions, long timeoutNanos) {
        this.leaderTracker = leaderTracker;
        this.completions = completions;
        this.timeoutNanos = timeoutNanos;
        this.slowWarning = new SlowWarning(
                ReadIndexBatcher.class, leaderTracker.time(), "waiting for ReadIndex response took too long, retrying");
        this.timeoutWarning = new SlowWarning(
                ReadIndexBatcher.class,
                leaderTracker.time(),
                "timed out waiting for read index response (local node might have slow network)");
    }

    /** Completes when the local state includes every write acknowledged before this call. */
    CompletableFuture<Outcome.ReadIndex> next() {
        return anyConfirmed ? enqueue() : enqueue().thenApply(this::markConfirmed);
    }

    boolean wasAnyConfirmed() {
        return anyConfirmed;
    }

    private Outcome.ReadIndex markConfirmed(Outcome.ReadIndex point) {
        if (point.confirmed()) {
            anyConfirmed = true;
        }
        return point;
    }

    private CompletableFuture<Outcome.ReadIndex> enqueue() {
        var reader = reader();
        synchronized (this) {
            if (readers >= ReplicaSettings.MAX_PENDING) {
                return CompletableFuture.completedFuture(refusal(RaftRefusal.OVERLOADED));
            }
            readers++;
            queued.add(reader);
        }
        startRound();
        return reader.future;
    }

    /** Waits until the entry at a position is applied here. */
    CompletableFuture<Outcome.ReadIndex> applied(long index) {
        var reader = reader();
        synchronized (this) {
            readers++;
        }
        confirm(List.of(reader), index);
        return reader.future;
    }

    /** The state was published up to a position. Apply thread. */
    void appliedUpTo(long index) {
        var done = new ArrayList<Reader>();
        synchronized (this) {
            applied = index;
            for (var first = confirmed.peek(); first != null && first.index <= index; first = confirmed.peek()) {
                done.addAll(first.readers);
                confirmed.remove();
            }
        }
        complete(done, new Outcome.ReadIndex(Optional.empty(), false));
    }

    /**
     * Fails readers at their deadline, and starts a round that waited for a leader. Timer thread.
     */
    void tick() {
        var now = leaderTracker.time().nanos();
        var late = new ArrayList<Reader>();
        synchronized (this) {
            var round = inFlight;
            if (round != null) {
                warnIfSlow(round);
                moveExpired(round.readers, now, late);
                if (round.readers.isEmpty()) {
                    inFlight = null;
                }
            }
            moveExpired(queued, now, late);
            for (var point : confirmed) {
                moveExpired(point.readers, now, late);
            }
        }
        var known = leaderTracker.consensusWithLeader() != null;
        Optional<RaftRefusal> why = known ? Optional.empty() : Optional.of(RaftRefusal.NO_LEADER);
        if (!late.isEmpty()) {
            timeoutWarning.report(
                    () -> known ? "the read was not confirmed and applied in time" : "there is no leader");
        }
        slow.add(late.size());
        complete(late, new Outcome.ReadIndex(why, true));
        startRound();
    }

    ReplicaMetrics.Reads metrics() {
        return new ReplicaMetrics.Reads(slow.sum(), failed.sum());
    }

    /** Fails all waiting readers. */
    void close() {
        var all = new ArrayList<Reader>();
        synchronized (this) {
            all.addAll(queued);
            queued.clear();
            confirmed.forEach(point -> all.addAll(point.readers));
            confirmed.clear();
            if (inFlight != null) {
                all.addAll(inFlight.readers);
                inFlight = null;
            }
        }
        complete(all, refusal(RaftRefusal.STOPPED));
    }

    private Reader reader() {
        return new Reader(new CompletableFuture<>(), leaderTracker.time().nanos() + timeoutNanos);
    }

    private void startRound() {
        var consensus = leaderTracker.consensusWithLeader();
        if (consensus == null) {
            return;
        }
        Round round;
        synchronized (this) {
            if (inFlight != null || queued.isEmpty()) {
                return;
            }
            round = new Round(queued, leaderTracker.time().nanos());
            inFlight = round;
            queued = new ArrayList<>();
        }
        consensus.readIndex(new Consensus.ReadCallback() {
            @Override
            public void confirmed(long index) {
                if (end(round)) {
                    confirm(round.readers, index);
                }
                startRound();
            }

            @Override
            public void refused(RaftRefusal refusal) {
                refuse(round, refusal);
            }
        });
    }

    private synchronized boolean end(Round round) {
        if (inFlight != round) {
            return false;
        }
        inFlight = null;
        warnIfSlow(round);
        return true;
    }

    private void warnIfSlow(Round round) {
        long took = leaderTracker.time().nanos() - round.since;
        if (took > SLOW_ROUND.toNanos()) {
            round.since += took;
            slowWarning.report(() -> SlowWarning.describe(took, SLOW_ROUND));
        }
    }

    private void confirm(List<Reader> readers, long index) {
        synchronized (this) {
            if (index > applied) {
                confirmed.add(new Confirmed(index, new ArrayList<>(readers)));
                return;
            }
        }
        complete(readers, new Outcome.ReadIndex(Optional.empty(), false));
    }

    /** Without a leader the readers wait for the next one; any other rejection fails them. */
    private void refuse(Round round, RaftRefusal refusal) {
        synchronized (this) {
            if (inFlight != round) {
                return;
            }
            if (refusal == RaftRefusal.NO_LEADER) {
                requeue(round);
                return;
            }
            inFlight = null;
        }
        failed.add(round.readers.size());
        complete(round.readers, refusal(refusal));
    }

    @GuardedBy("this")
    private void requeue(Round round) {
        queued.addAll(round.readers);
        inFlight = null;
    }

    private static void moveExpired(List<Reader> from, long now, List<Reader> late) {
        from.removeIf(reader -> now - reader.deadline >= 0 && late.add(reader));
    }

    private void complete(List<Reader> batch, Outcome.ReadIndex outcome) {
        if (batch.isEmpty()) {
            return;
        }
        synchronized (this) {
            readers -= batch.size();
        }
        completions.execute(() -> batch.forEach(reader -> reader.future.complete(outcome)));
    }

    private static Outcome.ReadIndex refusal(RaftRefusal refusal) {
        return new Outcome.ReadIndex(Optional.of(refusal), false);
    }
}
