package turtlelab.node.consensus.raft;

import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftSnapshotMeta;

/** An input event of {@link Raft}. Requests carry an ID that their results refer to. */
public sealed interface RaftInput {
    RaftInput TICK = new Tick();

    /** A tenth of a heartbeat interval is over. */
    record Tick() implements RaftInput {}

    /** The election timer expires early, which is as safe as a fast clock. Leaders ignore it. */
    record ElectionTimeout() implements RaftInput {}

    /** The minimum election timeout passes early, which is as safe as a fast clock. Leaders ignore it. */
    record MinimumTimeout() implements RaftInput {}

    record Received(RaftMessage message) implements RaftInput {}

    /** Commands that are refused together or appended together. */
    record Proposed(long id, List<Bytes> commands) implements RaftInput {}

    record ChangeProposed(long id, MembershipChange change, Bytes context) implements RaftInput {}

    record ReadRequested(long id) implements RaftInput {}

    record TransferRequested(long id, MemberId to) implements RaftInput {}

    /** Disk tasks up to this number are done and synced. */
    record Persisted(long task) implements RaftInput {}

    /** Entries up to the index are applied; the membership is the one in force after them. */
    record Applied(long upTo, Membership membership) implements RaftInput {}

    /** A leader's snapshot has been durably installed. */
    record SnapshotInstalled(RaftSnapshotMeta metadata) implements RaftInput {}

    /**
     * A follower has installed a snapshot, or the attempt is over.
     *
     * @param index of the snapshot; 0 when it failed
     */
    record SnapshotSent(MemberId to, long index) implements RaftInput {}

    /** The transport lost its connection to a member. Only a hint: safety does not depend on it. */
    record PeerUnreachable(MemberId peer) implements RaftInput {}
}
