package turtlelab.node.http.v2;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.replica.V2Listener;
import turtlelab.node.replica.maintenance.Maintenance;
import turtlelab.node.state.Command;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.StateView;
import turtlelab.node.storage.Storage;

/**
 * A fake of one of three members that starts alone: it knows its peers and has never seen a leader.
 */
final class LeaderlessReplica implements Replica {
    private static final MemberId SELF = new MemberId(1);

    private final ReplicatedState state = ReplicatedState.open(Storage.inMemory());

    /** Not corrupt, and without maintenance tasks. */
    private final Maintenance maintenance = new FakeReplica().maintenance();

    LeaderlessReplica() {
        var founders = List.of(1L, 2L, 3L).stream()
                .map(id -> new MemberRecords.RaftMember(new MemberId(id), List.of("http://h:" + id), false))
                .toList();
        state.setMembers(founders);
        state.countMembershipChange(founders.size());
        state.publish(founders.size());
    }

    @Override
    public MemberId self() {
        return SELF;
    }

    @Override
    public ClusterId clusterId() {
        return new ClusterId(7);
    }

    @Override
    public CompletableFuture<Outcome> execute(Command command, ResponseBudget budget) {
        return CompletableFuture.completedFuture(new Outcome.NotApplied(RaftRefusal.NO_LEADER));
    }

    @Override
    public CompletableFuture<Outcome.Change> changeInTerm(MembershipChange change, long term) {
        return CompletableFuture.completedFuture(new Outcome.Change.NotApplied(RaftRefusal.NO_LEADER));
    }

    @Override
    public CompletableFuture<Outcome.ReadIndex> readIndex() {
        return CompletableFuture.completedFuture(new Outcome.ReadIndex(Optional.of(RaftRefusal.NO_LEADER), false));
    }

    @Override
    public CompletableFuture<Optional<RaftRefusal>> transferLeadership(MemberId to) {
        return CompletableFuture.completedFuture(Optional.of(RaftRefusal.NO_LEADER));
    }

    @Override
    public Maintenance maintenance() {
        return maintenance;
    }

    @Override
    public StateView state() {
        return state;
    }

    @Override
    public void onPublication(Runnable listener) {}

    @Override
    public RaftStatus status() {
        return new RaftStatus(SELF, RaftRole.FOLLOWER, MemberId.NONE, 1, 3, 3, 3, Membership.EMPTY, Map.of());
    }

    @Override
    public void onV2(V2Listener listener) {
        // Nothing ever happens here.
    }

    @Override
    public boolean hasCaughtUp() {
        return false;
    }
}
