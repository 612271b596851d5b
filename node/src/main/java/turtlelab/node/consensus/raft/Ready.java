package turtlelab.node.consensus.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.consensus.raft.log.DiskTask;

/**
 * The work that results from a batch of inputs, in this order: submit the disk tasks to the log
 * thread; send {@code immediate}; hold {@code afterPersist} until every disk task so far is synced;
 * submit {@code committed} to the apply thread; complete the requests.
 *
 * @param roleChange null when nothing changed
 * @param snapshotTraffic snapshot messages of the current term for the engine
 * @param snapshotsWanted followers that need a snapshot; each must lead to a {@link
 *     RaftInput.SnapshotSent}
 * @param removed whether another member reported that this one was removed
 * @param inconsistency how a peer's message broke Raft's invariants; null when none did
 */
public record Ready(
        List<DiskTask> disk,
        List<RaftMessage> immediate,
        List<RaftMessage> afterPersist,
        List<RaftEntry> committed,
        Results results,
        @Nullable RoleChange roleChange,
        List<RaftMessage> snapshotTraffic,
        List<MemberId> snapshotsWanted,
        boolean removed,
        @Nullable String inconsistency) {

    /**
     * The results of {@link RaftInput} requests, by ID.
     *
     * @param reads confirmed read indexes
     * @param transferred IDs of transfers that succeeded
     */
    public record Results(List<ReadState> reads, List<Refused> refused, List<Long> transferred) {
        public static final Results NONE = new Results(List.of(), List.of(), List.of());
    }

    /** Once this member has applied the index, a local read is linearizable. */
    public record ReadState(long id, long index) {}

    public record Refused(long id, RaftRefusal refusal) {}
}
