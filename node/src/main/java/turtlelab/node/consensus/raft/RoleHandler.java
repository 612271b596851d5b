package turtlelab.node.consensus.raft;

import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRole;

/** A handler for the events of one Raft role. Each role change creates a new instance. */
interface RoleHandler {
    RaftRole role();

    void tick();

    /** Ticks until the first one that may do more than advance a counter; 1 is the next tick. */
    default int ticksUntilDue() {
        return 1;
    }

    /** A message of the current term that is not for {@link VoteHandler}. */
    void received(RaftMessage message);

    void proposed(RaftInput.Proposed proposal);

    void changeProposed(RaftInput.ChangeProposed proposal);

    void readRequested(long id);

    /** Called when more of the log is durable locally. */
    default void persisted() {}

    /** Called when more of the log is applied, possibly changing the membership. */
    default void applied() {}

    default void snapshotInstalled(long index) {}

    default void unreachable(MemberId peer) {}

    /** Sends batched messages, just before a {@link Ready} is taken. */
    default void flush() {}

    /** Called when the role ends; rejects pending requests. */
    default void leave() {}

    /** The role transitions. */
    interface Transitions {
        /** Becomes a follower in the current or a later term; {@code leader} may be none. */
        void becomeFollower(long term, MemberId leader);

        /** Starts a pre-vote, or for a leadership transfer starts the election directly. */
        void campaign(boolean transfer);

        /** Increments the term and requests votes, after winning the pre-vote. */
        void becomeCandidate(boolean transfer);

        /** Becomes the leader, after winning the election. */
        void becomeLeader();
    }
}
