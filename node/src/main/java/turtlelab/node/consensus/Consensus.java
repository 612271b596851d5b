package turtlelab.node.consensus;

import java.util.function.Consumer;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;

/**
 * The interface to a group of nodes that agree on an order of opaque entries; it hides how.
 *
 * <p>No method blocks. Callbacks are called at most once, on the engine's thread, and must not
 * block or throw. A proposal is delivered through {@link StateMachine#apply}, on every member. A
 * caller that waits for it sets its own deadline, because after a leader failure the outcome is
 * unknown.
 */
public interface Consensus extends AutoCloseable {
    /** Proposes a command from any member; followers forward to the leader. */
    void propose(Bytes command, Consumer<RaftRefusal> refused);

    /**
     * Proposes a membership change; it is delivered through {@link StateMachine#changeMembership}
     * with the context.
     *
     * @param term 0 from any member; otherwise it is accepted only while this member is leader in
     *     exactly that term, and never forwarded, so a leader's decision does not outlive its term
     */
    void propose(MembershipChange change, Bytes context, long term, Consumer<RaftRefusal> refused);

    /**
     * Requests a ReadIndex (thesis 6.4): once this member has applied it, local state is at least
     * as new as everything acknowledged before this call.
     */
    void readIndex(ReadCallback callback);

    /** Transfers leadership; only the leader can. The callback gets the outcome. */
    void transferLeadership(MemberId to, TransferCallback callback);

    /**
     * Runs a short task on the apply thread, between two batches.
     *
     * @return false if it is rejected because of overload or shutdown; an accepted task is also
     *     dropped if the node stops before it runs
     */
    boolean betweenBatches(Runnable task);

    /** A recent status, for display and health checks; never for decisions about safety. */
    RaftStatus status();

    /** The callback of {@link #readIndex}. */
    interface ReadCallback {
        void confirmed(long index);

        void refused(RaftRefusal refusal);
    }

    /** The callback of {@link #transferLeadership}. */
    interface TransferCallback {
        void transferred();

        void refused(RaftRefusal refusal);
    }
}
