package turtlelab.node.consensus.raft;

import java.util.List;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine.AppliedState;

/**
 * The durable state that a node starts from. The applied position is within the log or at its
 * start.
 *
 * @param start position before the first entry
 */
public record RaftInitialState(HardState hardState, LogPosition start, List<RaftEntry> entries, AppliedState applied) {
    public static final RaftInitialState NOTHING =
            new RaftInitialState(HardState.INITIAL, LogPosition.ORIGIN, List.of(), AppliedState.NOTHING);
}
