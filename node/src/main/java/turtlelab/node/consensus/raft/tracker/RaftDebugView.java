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
 */
public record RaftDebugView(RaftStatus status, MemberId vote, Timer timer, List<RaftEntry> tail) {

    /**
     * A leader's heartbeat timer or another role's election timer, in ticks.
     *
     * @param election the minimum election timeout
     */
    public record Timer(int left, int length, int election) {}
}
