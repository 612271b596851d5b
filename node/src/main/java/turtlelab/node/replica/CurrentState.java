package turtlelab.node.replica;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.Checksum;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.KvCounters;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.MemberTable;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.StateMemory;
import turtlelab.node.state.StateView;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.lease.LeaseView;
import turtlelab.node.state.mvcc.AppliedWrite;
import turtlelab.node.state.mvcc.KvResponse;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.PinnedVersions;
import turtlelab.node.state.mvcc.RangeScan;
import turtlelab.node.state.mvcc.index.KeyMemory;
import turtlelab.node.state.v2.V2View;
import turtlelab.node.state.v2.auth.V2AuthView;
import turtlelab.node.storage.StorageRetiredException;

/**
 * A view of the current state that stays valid while a leader's snapshot replaces it: a read that
 * finds the old state retired is retried on the new one.
 */
final class CurrentState implements StateView {
    private final ApplyNotifier published = new ApplyNotifier();

    /** A {@link ReplicatedState}, or a {@link LoadingState} while that is replaced. */
    private volatile StateView state;

    CurrentState(ReplicatedState state) {
        this.state = state;
    }

    /** Waits while the state is being replaced. */
    ReplicatedState get() {
        var now = state;
        return now instanceof LoadingState loading ? loading.await() : (ReplicatedState) now;
    }

    boolean isLoading() {
        return state instanceof LoadingState;
    }

    /** Lets go of the state, and only then loads the next. Apply thread. */
    void replace(Supplier<ReplicatedState> loader) {
        var loading = LoadingState.after(get());
        state = loading;
        try {
            var next = loader.get();
            state = next;
            loading.next().complete(next);
        } finally {
            loading.next().completeExceptionally(new StorageRetiredException()); // if it failed
        }
        published.signal();
    }

    /** Makes everything up to a log index visible to readers, and notifies the listeners. */
    void publish(long appliedIndex) {
        get().publish(appliedIndex);
        published.signal();
    }

    /** Adds a listener that runs whenever new state is readable. */
    void onPublication(Runnable listener) {
        published.add(listener);
    }

    /** Reads the newest state, and again when it was replaced meanwhile. */
    <T> T read(Function<ReplicatedState, T> reading) {
        while (true) {
            var now = get();
            try {
                return reading.apply(now);
            } catch (StorageRetiredException retired) {
                if (now == state) {
                    throw retired;
                }
            }
        }
    }

    @Override
    public KvView kv() {
        return new CurrentKv();
    }

    @Override
    public LeaseView leases() {
        return state.leases();
    }

    @Override
    public Accounts accounts() {
        return state.accounts();
    }

    @Override
    public V2View v2() {
        return state.v2();
    }

    @Override
    public V2AuthView v2Auth() {
        return state.v2Auth();
    }

    @Override
    public MemberTable members() {
        return state.members();
    }

    @Override
    public String clusterVersion() {
        return state.clusterVersion();
    }

    @Override
    public List<RaisedAlarm> alarms() {
        return state.alarms();
    }

    @Override
    public long appliedIndex() {
        return state.appliedIndex();
    }

    @Override
    public StateMemory memory() {
        return state.memory();
    }

    @Override
    public StoreSize size() {
        return state.size();
    }

    /** The key space of whichever state is the newest. */
    private final class CurrentKv implements KvView {
        @Override
        public long revision() {
            var now = state;
            return now instanceof LoadingState it
                    ? it.counters().revision()
                    : now.kv().revision();
        }

        @Override
        public long compactedRevision() {
            var now = state;
            return now instanceof LoadingState it
                    ? it.counters().compactedRevision()
                    : now.kv().compactedRevision();
        }

        @Override
        public int keys() {
            var now = state;
            return now instanceof LoadingState it
                    ? it.counters().keys()
                    : now.kv().keys();
        }

        @Override
        public KeyMemory memory() {
            return state.memory().index();
        }

        @Override
        public KvCounters counters() {
            var now = state;
            return now instanceof LoadingState it
                    ? it.counters().kv()
                    : now.kv().counters();
        }

        @Override
        public KvHash hash(long revision) {
            return read(now -> now.kv().hash(revision));
        }

        @Override
        public KvHash etcdHash(long revision, BiConsumer<Checksum, KvTables.Version> encoder) {
            return read(now -> now.kv().etcdHash(revision, encoder));
        }

        @Override
        public RangeScan scan(Operation.Range range, ResponseBudget budget) {
            return read(now -> now.kv().scan(range, budget));
        }

        @Override
        public PinnedVersions pin() {
            return read(now -> now.kv().pin());
        }

        @Override
        public void retainHistoryFrom(long revision) {
            if (state instanceof ReplicatedState now) {
                now.kv().retainHistoryFrom(revision);
            }
        }

        @Override
        public OptionalLong positionAt(Bytes key, long revision) {
            return read(now -> now.kv().positionAt(key, revision));
        }

        @Override
        public RevisionSpan.Hash sum(RevisionSpan span, long upTo) {
            return read(now -> now.kv().sum(span, upTo));
        }

        @Override
        public KvResponse range(Operation.Range range, ResponseBudget budget) {
            return read(now -> now.kv().range(range, budget));
        }

        @Override
        public HistoryPage history(long first, long last, Predicate<Bytes> wanted) {
            return read(now -> now.kv().history(first, last, wanted));
        }

        @Override
        public KvResponse readOnlyTxn(Operation.Txn txn, ResponseBudget budget) {
            return read(now -> now.kv().readOnlyTxn(txn, budget));
        }

        @Override
        public KvResponse responseTo(AppliedWrite write, ResponseBudget budget) {
            return read(now -> now.kv().responseTo(write, budget));
        }
    }
}
