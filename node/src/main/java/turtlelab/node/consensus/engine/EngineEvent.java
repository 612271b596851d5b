package turtlelab.node.consensus.engine;

import java.util.List;
import java.util.function.Consumer;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus.ReadCallback;
import turtlelab.node.consensus.Consensus.TransferCallback;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;

/** An input of the {@link EngineLoop}: from outside, or from a task that it dispatched. */
public sealed interface EngineEvent {
    EngineEvent TICK = new Tick();

    record Tick() implements EngineEvent {}

    record ElectionTimeout() implements EngineEvent {}

    record MinimumTimeout() implements EngineEvent {}

    record Arrived(RaftMessage message) implements EngineEvent {}

    record Unreachable(MemberId member) implements EngineEvent {}

    record Propose(Bytes command, Consumer<RaftRefusal> refused) implements EngineEvent {}

    /**
     * @param term 0, or the only term in which it may be accepted
     */
    record ProposeChange(MembershipChange change, Bytes context, long term, Consumer<RaftRefusal> refused)
            implements EngineEvent {}

    record ReadIndex(ReadCallback callback) implements EngineEvent {}

    record TransferLeader(MemberId to, TransferCallback callback) implements EngineEvent {}

    /** An action of the state machine's owner, to run between two batches. */
    record RunOnApply(Runnable action) implements EngineEvent {}

    /** A read-only callback to run on the engine's thread. */
    record Inspect(Runnable observer) implements EngineEvent {}

    /** Disk tasks up to the number are synced. */
    record Persisted(long task) implements EngineEvent {}

    /**
     * @param durable the state is on disk up to here
     */
    record Applied(long upTo, Membership membership, long durable) implements EngineEvent {}

    /** A snapshot to be sent was captured. */
    record Captured(long transfer, RaftSnapshotReader reader) implements EngineEvent {}

    /** The next chunk of a snapshot to be sent. */
    record ChunkRead(long transfer, Bytes data, boolean last) implements EngineEvent {}

    /** The next entries of a {@link LogBackfill}; none if the WAL does not have them. */
    record EntriesRead(long transfer, List<RaftEntry> entries) implements EngineEvent {}

    /** The writer for an incoming snapshot is open. */
    record Opened(long transfer, RaftSnapshotWriter writer) implements EngineEvent {}

    /** A chunk was written; the size is the snapshot's total so far. */
    record ChunkWritten(long transfer, long size, boolean last) implements EngineEvent {}

    /** The state equals the snapshot, or had already passed it. */
    record Installed(long transfer, RaftSnapshotMeta metadata) implements EngineEvent {}

    /** A snapshot could not be read, written or installed. */
    record TransferFailed(long transfer, String reason) implements EngineEvent {}
}
