package turtlelab.node.replica;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.replica.maintenance.Maintenance;
import turtlelab.node.state.Command;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.StateView;
import turtlelab.node.state.mvcc.Operation;

/**
 * One member as the upper layers see it: the single entry point for proposals, ReadIndex and the
 * applied state. Nothing here blocks. Futures complete within the request deadline (5 s + two
 * election timeouts, as in etcd) on a thread that must not be blocked for long. {@link
 * LocalReplica} is the production implementation.
 */
public interface Replica {
    MemberId self();

    ClusterId clusterId();

    /** Proposes a command and waits until this member has applied it. */
    default CompletableFuture<Outcome> execute(Command command) {
        return execute(command, ResponseBudget.UNLIMITED);
    }

    /**
     * As {@link #execute(Command)}.
     *
     * @param budget the memory budget for the response; used on the apply thread
     */
    CompletableFuture<Outcome> execute(Command command, ResponseBudget budget);

    /** Proposes a membership change and waits until this member has applied it. */
    default CompletableFuture<Outcome.Change> change(MembershipChange change) {
        return changeInTerm(change, 0);
    }

    /**
     * Proposes a membership change that is valid only while this member leads in the term; 0 for
     * any.
     */
    CompletableFuture<Outcome.Change> changeInTerm(MembershipChange change, long term);

    /** Waits until local state is at least as new as everything acknowledged before this call. */
    CompletableFuture<Outcome.ReadIndex> readIndex();

    /**
     * Starts timing a read, and returns what ends it. As in etcd, a slow read counts as a slow apply, with its wait for
     * the ReadIndex.
     */
    default Runnable startReadTimer(Operation read) {
        return () -> {};
    }

    /** Transfers leadership; completes with empty on success. Leader only. */
    CompletableFuture<Optional<RaftRefusal>> transferLeadership(MemberId to);

    /** Applied state, readable from any thread without locks; reads see whole batches only. */
    StateView state();

    /** Adds a listener for newly readable state. It runs on the apply thread and must not block. */
    void onPublication(Runnable listener);

    RaftStatus status();

    /**
     * Whether this member has caught up since it started. Until then it may not know that
     * authentication is enabled.
     */
    boolean hasCaughtUp();

    /** Maintenance of this member's own copy of the state. */
    Maintenance maintenance();

    /** Adds a listener for changes of the v2 tree. */
    void onV2(V2Listener listener);
}
