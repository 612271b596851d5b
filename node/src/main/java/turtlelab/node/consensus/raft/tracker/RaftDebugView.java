package turtlelab.node.consensus.raft.tracker;

import java.util.List;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftStatus;

/**
 * A view of the Raft state for display, never for decisions.
 *
 * @param vote {@link MemberId#NONE} if the node has not voted in this term
 * @param tail the last entries of the log
 * @param peers empty unless the node leads
 * @param syncing whether a term, vote or entry is not on disk yet
 * @param confirmingRead whether a read waits for a quorum to confirm the leader
 * @param rejections the latest messages that the node has refused or ignored
 */
public record RaftDebugView(
        RaftStatus status,
        MemberId vote,
        Timer timer,
        List<RaftEntry> tail,
        List<PeerIndexes> peers,
        boolean syncing,
        boolean confirmingRead,
        List<RejectedMessage> rejections) {
    /** A leader's nextIndex and matchIndex for one member. */
    public record PeerIndexes(MemberId id, long next, long match) {}

    /**
     * A leader's heartbeat timer or another role's election timer, in ticks.
     *
     * @param election the minimum election timeout
     */
    public record Timer(int left, int length, int election) {}
}
