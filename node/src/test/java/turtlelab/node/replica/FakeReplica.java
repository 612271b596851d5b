package turtlelab.node.replica;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.replica.maintenance.CorruptionGate;
import turtlelab.node.replica.maintenance.Maintenance;
import turtlelab.node.replica.maintenance.MaintenanceMetrics;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.StateView;
import turtlelab.node.state.corruption.HashCheckpoint;
import turtlelab.node.state.corruption.StateHashes;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.StateSnapshotReader;
import turtlelab.node.storage.Storage;

/**
 * A fake replica without consensus, for testing the upper layers: a single leader that applies
 * commands at once to a real in-memory state. {@link #loseLeader} makes it behave like a node
 * without a leader.
 */
public final class FakeReplica implements Replica {
    public static final MemberId SELF = MemberId.ofHex("8e9e05c52164694d");
    public static final ClusterId CLUSTER = ClusterId.ofHex("cdf818194e3a8c32");

    private final Storage storage = Storage.inMemory();
    private final ReplicatedState state = ReplicatedState.open(storage);
    private final ApplyNotifier published = new ApplyNotifier();
    private final List<V2Listener> listeners = new CopyOnWriteArrayList<>();
    private final Map<MemberId, RaftStatus.PeerProgress> progress = new HashMap<>();
    private Membership membership = Membership.EMPTY;
    private long index;
    private long term = 2;
    private boolean led = true;
    private boolean learner;
    private RaftRefusal refusal = RaftRefusal.NO_LEADER;
    private Optional<RaftRefusal> transferRefusal = Optional.empty();
    private Optional<Outcome.Reason> silence = Optional.empty();
    private int changesUnderWay;
    private boolean holdsReads;
    private @Nullable HashCheckpoint hashCheckpoint;
    private final CorruptionGate corruptionGate = new CorruptionGate();
    private MemberId leader = SELF;

    /**
     * One started member named "default", cluster version decided: v2 index 3, as on a fresh etcd.
     */
    public FakeReplica() {
        change(new MembershipChange.AddVoter(SELF, List.of("http://localhost:2380")))
                .join();
        execute(new Command.PublishMember(SELF, "default", List.of("http://localhost:2379")))
                .join();
        execute(new Command.SetClusterVersion("3.4.0")).join();
    }

    /** From now on nothing is applied and no leader is known. */
    public synchronized void loseLeader() {
        led = false;
    }

    /** From now on nothing is applied or confirmed, for this reason. */
    public synchronized void refuse(RaftRefusal reason) {
        led = false;
        refusal = reason;
    }

    /** From now on this member keeps its leadership, for this reason. */
    public synchronized void refuseTransfers(RaftRefusal reason) {
        transferRefusal = Optional.of(reason);
    }

    /** From now on the outcome of every command is unknown. */
    public synchronized void failWithUnknown(Outcome.Reason reason) {
        silence = Optional.of(reason);
    }

    /** From now on another member leads; requests are still served. */
    public synchronized void follow(MemberId other) {
        leader = other;
    }

    /** From now on this member reports that it is a learner; requests are still served. */
    public synchronized void becomeLearner() {
        learner = true;
    }

    /** Sets whether a follower responds to heartbeats. */
    public synchronized void setFollowerActive(MemberId follower, boolean active) {
        progress.put(follower, new RaftStatus.PeerProgress(index, active, false));
    }

    /** Rejects this many membership changes because another is in progress. */
    public synchronized void refuseChanges(int times) {
        changesUnderWay = times;
    }

    /** From now on no ReadIndex request completes. */
    public synchronized void holdReads() {
        holdsReads = true;
    }

    /** A new term begins, led by this member. */
    public synchronized void becomeLeader() {
        led = true;
        term++;
    }

    @Override
    public MemberId self() {
        return SELF;
    }

    @Override
    public ClusterId clusterId() {
        return CLUSTER;
    }

    @Override
    public synchronized CompletableFuture<Outcome> execute(Command command, ResponseBudget budget) {
        if (!led) {
            return CompletableFuture.completedFuture(new Outcome.NotApplied(refusal));
        }
        if (silence.isPresent()) {
            return CompletableFuture.completedFuture(new Outcome.Unknown(silence.get()));
        }
        if (size(command) > ReplicaSettings.MAX_COMMAND_BYTES) {
            var tooLarge = new ApplyResult.Refused(Rejection.REQUEST_TOO_LARGE);
            return CompletableFuture.completedFuture(new Outcome.Applied(tooLarge, index, term));
        }
        var result = state.apply(command, term, budget);
        state.publish(++index);
        hashCheckpoint = state.checkpoint(index);
        published.signal();
        if (result instanceof ApplyResult.V2(var answer)) {
            listeners.forEach(listener -> listener.onResults(List.of(answer)));
        }
        return CompletableFuture.completedFuture(new Outcome.Applied(result, index, term));
    }

    private static int size(Command command) {
        return CommandCodec.encode(new ProposalId(SELF, 1), command).length();
    }

    @Override
    public synchronized CompletableFuture<Outcome.Change> changeInTerm(MembershipChange change, long term) {
        if (!led) {
            return CompletableFuture.completedFuture(new Outcome.Change.NotApplied(RaftRefusal.NO_LEADER));
        }
        if (changesUnderWay > 0) {
            changesUnderWay--;
            return CompletableFuture.completedFuture(new Outcome.Change.NotApplied(RaftRefusal.CHANGE_IN_PROGRESS));
        }
        var refusal = membership.refusal(change);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(new Outcome.Change.Rejected(refusal.get()));
        }
        membership = membership.after(change);
        state.setMembers(membership.peers().stream()
                .map(peer -> new MemberRecords.RaftMember(peer.id(), peer.peerUrls(), peer.learner()))
                .toList());
        state.countMembershipChange(change instanceof MembershipChange.Remove ? 2 : 1);
        state.publish(++index);
        published.signal();
        return CompletableFuture.completedFuture(new Outcome.Change.Changed(membership));
    }

    @Override
    public synchronized CompletableFuture<Outcome.ReadIndex> readIndex() {
        if (holdsReads) {
            return new CompletableFuture<>();
        }
        return CompletableFuture.completedFuture(
                new Outcome.ReadIndex(led ? Optional.empty() : Optional.of(refusal), false));
    }

    @Override
    public synchronized CompletableFuture<Optional<RaftRefusal>> transferLeadership(MemberId to) {
        if (!led) {
            return CompletableFuture.completedFuture(Optional.of(RaftRefusal.NOT_LEADER));
        }
        if (transferRefusal.isPresent()) {
            return CompletableFuture.completedFuture(transferRefusal);
        }
        return CompletableFuture.completedFuture(
                membership.isVoter(to) ? Optional.empty() : Optional.of(RaftRefusal.BAD_TRANSFEREE));
    }

    /** Supports hashes; the state is in memory, so there is no file to maintain. */
    @Override
    public Maintenance maintenance() {
        return new FakeMaintenance();
    }

    private final class FakeMaintenance implements Maintenance {
        @Override
        public MaintenanceMetrics metrics() {
            return new MaintenanceMetrics();
        }

        @Override
        public CompletableFuture<KvHash> etcdHash(long revision, BiConsumer<Checksum, KvTables.Version> encoder) {
            return CompletableFuture.completedFuture(state.kv().etcdHash(revision, encoder));
        }

        @Override
        public CompletableFuture<KvHash> kvHash(long revision) {
            return CompletableFuture.completedFuture(state.kv().hash(revision));
        }

        @Override
        public CompletableFuture<Integer> hash() {
            return CompletableFuture.completedFuture(state.hash());
        }

        @Override
        public CompletableFuture<Optional<StateHashes>> stateHashes(StateHashes.Request request) {
            var made = hashCheckpoint != null && hashCheckpoint.index() == request.index();
            return CompletableFuture.completedFuture(
                    made ? StateHashes.of(hashCheckpoint, request, state.kv()) : Optional.empty());
        }

        @Override
        public CorruptionGate corruptionGate() {
            return corruptionGate;
        }

        @Override
        public CompletableFuture<StateSnapshotReader> snapshot() {
            state.save();
            return CompletableFuture.completedFuture(storage.snapshot(SnapshotMetadata.ORIGIN));
        }

        @Override
        public CompletableFuture<Void> compacted() {
            while (state.isCompacting()) {
                state.publish(index);
            }
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Void> defragment() {
            return CompletableFuture.completedFuture(null);
        }
    }

    @Override
    public StateView state() {
        return state;
    }

    @Override
    public void onPublication(Runnable listener) {
        published.add(listener);
    }

    @Override
    public void onV2(V2Listener listener) {
        listeners.add(listener);
    }

    @Override
    public synchronized RaftStatus status() {
        return new RaftStatus(
                SELF,
                learner ? RaftRole.LEARNER : led && leader.equals(SELF) ? RaftRole.LEADER : RaftRole.FOLLOWER,
                led ? leader : MemberId.NONE,
                term,
                index,
                index,
                index,
                membership,
                Map.copyOf(progress));
    }

    @Override
    public boolean hasCaughtUp() {
        return true;
    }
}
