package turtlelab.node.replica;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.StateMachine.RoleChange;

/** A tracker of the leader known to this member, with listeners for role changes. Thread-safe. */
final class LeaderTracker {
    private final TimeSource time;
    private final List<Consumer<RoleChange>> listeners = new CopyOnWriteArrayList<>();
    private final LongAdder changes = new LongAdder();
    private volatile @Nullable Consensus consensus;
    private volatile @Nullable RoleChange current;
    private volatile @Nullable Long lostAt;

    LeaderTracker(TimeSource time) {
        this.time = time;
    }

    TimeSource time() {
        return time;
    }

    void connect(Consensus engine) {
        consensus = engine;
    }

    /** Adds a listener, which gets the current role at once, if any, and every later change. */
    void listen(Consumer<RoleChange> listener) {
        synchronized (listeners) { // else a change could overtake the initial role
            listeners.add(listener);
            var now = current;
            if (now != null) {
                listener.accept(now);
            }
        }
    }

    /** Engine thread. */
    void changed(RoleChange change) {
        var before = leader();
        if (!before.isNone() && !before.equals(change.leader())) {
            lostAt = time.nanos();
        }
        if (!change.leader().isNone() && !before.equals(change.leader())) {
            changes.increment();
        }
        synchronized (listeners) {
            current = change;
            listeners.forEach(listener -> listener.accept(change));
        }
    }

    /** Null while no leader is known. */
    @Nullable
    Consensus consensusWithLeader() {
        return leader().isNone() ? null : consensus;
    }

    /** Null until the engine is connected. */
    @Nullable
    Consensus consensus() {
        return consensus;
    }

    /** Transfers leadership; completes with empty on success. */
    CompletableFuture<Optional<RaftRefusal>> transfer(MemberId to, CompletionExecutor completions, Duration timeout) {
        var engine = consensus;
        if (engine == null) {
            return CompletableFuture.completedFuture(Optional.of(RaftRefusal.NOT_LEADER));
        }
        var future = new CompletableFuture<Optional<RaftRefusal>>();
        engine.transferLeadership(to, new Consensus.TransferCallback() {
            @Override
            public void transferred() {
                completions.execute(() -> future.complete(Optional.empty()));
            }

            @Override
            public void refused(RaftRefusal refusal) {
                completions.execute(() -> future.complete(Optional.of(refusal)));
            }
        });
        return future.completeOnTimeout(
                Optional.of(RaftRefusal.TRANSFER_TIMED_OUT), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Runs something on the apply thread; false without an engine, or when that refuses. */
    boolean betweenBatches(Runnable task) {
        var engine = consensus;
        return engine != null && engine.betweenBatches(task);
    }

    /** Whether a leader was lost at or after a reading of the clock. */
    boolean lostSince(long nanos) {
        var lost = lostAt;
        return lost != null && lost - nanos >= 0;
    }

    long leadersSeen() {
        return changes.sum();
    }

    private MemberId leader() {
        var now = current;
        return now == null ? MemberId.NONE : now.leader();
    }
}
