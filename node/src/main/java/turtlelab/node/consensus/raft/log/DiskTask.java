package turtlelab.node.consensus.raft.log;

import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;

/** A task for the log thread. Tasks run strictly in order and are numbered from 1. */
public sealed interface DiskTask {
    long number();

    /**
     * @param hardState null when it is unchanged
     */
    record Write(long number, @Nullable HardState hardState, List<RaftEntry> entries) implements DiskTask {}

    /** Restarts the log after the position of an installed snapshot. */
    record Restart(long number, LogPosition position, HardState hardState) implements DiskTask {}
}
