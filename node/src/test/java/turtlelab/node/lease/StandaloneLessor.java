package turtlelab.node.lease;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.MemberTable.MemberInfo;

/** A factory of lessors whose member is the leader and has no peers. */
public final class StandaloneLessor {
    private StandaloneLessor() {}

    /** Creates an unstarted lessor that leads in the replica's current term. Its clock stands still. */
    public static Lessor of(Replica replica) {
        var options =
                new Lessor.Options(new ManualNodeTime(), new Random(1), Duration.ofSeconds(1), Duration.ofSeconds(7));
        var lessor = new Lessor(replica, new NoForwarder(), options);
        var term = replica.status().term();
        lessor.roleChanged(new RoleChange(RaftRole.LEADER, term, replica.self()));
        return lessor;
    }

    private static final class NoForwarder implements LeaseForwarder {
        @Override
        public CompletableFuture<Optional<List<LeaseResult>>> keepAlive(MemberInfo leader, List<Long> leases) {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public CompletableFuture<Optional<List<LeaseResult>>> timeToLive(MemberInfo leader, TimeToLiveRequest request) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }
}
