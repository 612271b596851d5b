package turtlelab.node.consensus.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.consensus.raft.log.DiskTask;

/** A collector for the contents of the next {@link Ready}. */
final class ReadyBuilder {
    private final RaftRules rules;
    private final BooleanSupplier termOnDisk;
    private List<RaftMessage> immediate = new ArrayList<>();
    private List<RaftMessage> afterPersist = new ArrayList<>();
    private List<RaftMessage> snapshotTraffic = new ArrayList<>();
    private List<MemberId> snapshotsWanted = new ArrayList<>();
    private List<Ready.ReadState> reads = new ArrayList<>();
    private List<Ready.Refused> refused = new ArrayList<>();
    private List<Long> transferred = new ArrayList<>();
    private boolean removed;
    private @Nullable String inconsistency;

    ReadyBuilder(RaftRules rules, BooleanSupplier termOnDisk) {
        this.rules = rules;
        this.termOnDisk = termOnDisk;
    }

    void send(RaftMessage message) {
        (rules.needsPersist(message, termOnDisk.getAsBoolean()) ? afterPersist : immediate).add(message);
    }

    void snapshotTraffic(RaftMessage message) {
        snapshotTraffic.add(message);
    }

    void snapshotWanted(MemberId peer) {
        snapshotsWanted.add(peer);
    }

    void readIndex(long id, long index) {
        reads.add(new Ready.ReadState(id, index));
    }

    void refused(long id, RaftRefusal refusal) {
        refused.add(new Ready.Refused(id, refusal));
    }

    void transferred(long id) {
        transferred.add(id);
    }

    void peerInconsistent(String finding) {
        inconsistency = finding;
    }

    void removed() {
        removed = true;
    }

    /** Returns everything collected, and resets this builder. */
    Ready take(List<DiskTask> disk, List<RaftEntry> committed, @Nullable RoleChange roleChange) {
        var ready = new Ready(
                disk,
                immediate,
                afterPersist,
                committed,
                results(),
                roleChange,
                snapshotTraffic,
                snapshotsWanted,
                removed,
                inconsistency);
        immediate = emptied(immediate);
        afterPersist = emptied(afterPersist);
        snapshotTraffic = emptied(snapshotTraffic);
        snapshotsWanted = emptied(snapshotsWanted);
        removed = false;
        inconsistency = null;
        return ready;
    }

    private Ready.Results results() {
        if (reads.isEmpty() && refused.isEmpty() && transferred.isEmpty()) {
            return Ready.Results.NONE;
        }
        var results = new Ready.Results(reads, refused, transferred);
        reads = emptied(reads);
        refused = emptied(refused);
        transferred = emptied(transferred);
        return results;
    }

    /** A list that was handed out belongs to the receiver; an empty one can be kept. */
    private static <T> List<T> emptied(List<T> handedOut) {
        return handedOut.isEmpty() ? handedOut : new ArrayList<>();
    }
}
