package turtlelab.node.consensus.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.consensus.raft.log.DiskTask;

/**
 * The work that results from a batch of inputs, in this order: submit the disk tasks to the log thread; send {@code immediate}; hold {@code afterPersist} until every disk task so far is synced; submit {@code committed} to the apply thread; complete the requests.
 * @param roleChange null when nothing changed
 * @param snapshotTraffic snapshot messages of the current term for the engine
 * @param snapshotsWanted followers that need a snapshot; each must lead to a {@link Input.SnapshotSent}
 * @param removed whether another member reported that this one was removed
 * @param inconsistency how a peer's message broke Raft's invariants; null when none did
 */
public record Ready(
        List<DiskTask> disk,
        List<Message> atOnce,
        List<Message> afterPersist,
        List<Entry> committed,
        Answers answers,
        @Nullable RoleChange roleChange,
        List<Message> snapshotTraffic,
        List<MemberId> snapshotsWanted,
        boolean removed,
        @Nullable String inconsistency) {

    /**
 * The results of {@link Input} requests, by ID.
 * @param reads confirmed read indexes
 * @param transferred IDs of transfers that succeeded
 */
    public record Answers(List<ReadPoint> reads, List<Refused> refused, List<Long> transferred) {
        public static final Answers NONE = new Answers(List.of(), List.of(), List.of());
    }

    /** Once this member has applied the index, a local read is linearizable. */
    public record ReadPoint(long id, long index) {}

    public record Refused(long id, Refusal refusal) {}
}
