package turtlelab.node.replica;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.KvCounters;
import turtlelab.node.state.MemberTable;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.StateMemory;
import turtlelab.node.state.StateView;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.lease.Lease;
import turtlelab.node.state.lease.LeaseView;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.v2.V2Counts;
import turtlelab.node.state.v2.V2Result;
import turtlelab.node.state.v2.V2View;
import turtlelab.node.state.v2.V2WatchFilter;
import turtlelab.node.state.v2.V2WatchResult;
import turtlelab.node.state.v2.auth.V2AuthView;

/**
 * A stand-in for the state while a leader's snapshot is loaded. Two states may not fit in the heap,
 * so it keeps only the old one's counters and small tables. Reads of keys and leases wait for the
 * new state, as they do in etcd. Thread-safe.
 */
record LoadingState(
        Counters counters,
        Accounts accounts,
        V2AuthView v2Auth,
        MemberTable members,
        String clusterVersion,
        List<RaisedAlarm> alarms,
        long appliedIndex,
        StateMemory memory,
        StoreSize size,
        CompletableFuture<ReplicatedState> next)
        implements StateView {

    private static final long TIMEOUT_MINUTES = 10;

    /** What headers and metrics show. */
    record Counters(
            long revision,
            long compactedRevision,
            int keys,
            KvCounters kv,
            int leases,
            LeaseView.Counts leaseCounts,
            long v2Index,
            V2Counts v2) {}

    static LoadingState after(ReplicatedState old) {
        var kv = old.kv();
        var counters = new Counters(
                kv.revision(),
                kv.compactedRevision(),
                kv.keys(),
                kv.counters(),
                old.leases().count(),
                old.leases().counts(),
                old.v2().index(),
                old.v2().counts());
        return new LoadingState(
                counters,
                old.accounts(),
                old.v2Auth(),
                old.members(),
                old.clusterVersion(),
                old.alarms(),
                old.appliedIndex(),
                old.memory(),
                old.size(),
                new CompletableFuture<>());
    }

    /** Waits for the new state; throws if it cannot be loaded, which also stops the node. */
    ReplicatedState await() {
        NonBlockingRead.abandonAttempt();
        return next.copy().orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
    }

    @Override
    public KvView kv() {
        return await().kv();
    }

    @Override
    public LeaseView leases() {
        return new LeaseView() {
            @Override
            public @Nullable Lease find(long id) {
                return await().leases().find(id);
            }

            @Override
            public Collection<Lease> grantedFrom(long number) {
                return await().leases().grantedFrom(number);
            }

            @Override
            public int count() {
                return counters.leases();
            }

            @Override
            public Counts counts() {
                return counters.leaseCounts();
            }
        };
    }

    @Override
    public V2View v2() {
        return new V2View() {
            @Override
            public long index() {
                return counters.v2Index();
            }

            @Override
            public V2Result get(String path, boolean recursive, boolean sorted) {
                return await().v2().get(path, recursive, sorted);
            }

            @Override
            public V2WatchResult next(V2WatchFilter filter, long from) {
                return await().v2().next(filter, from);
            }

            @Override
            public long nextExpirationMillis() {
                return await().v2().nextExpirationMillis();
            }

            @Override
            public V2Counts counts() {
                return counters.v2();
            }

            @Override
            public long hash() {
                return await().v2().hash();
            }
        };
    }
}
