package turtlelab.node.auto;

import static turtlelab.common.fixture.Eventually.eventually;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.DecisionLogEntry;
import turtlelab.common.membership.auto.ReconcilePolicy;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.FakeReplica;

/** Tests when the loop runs; its decisions are tested elsewhere. */
class ReconcileLoopTest {
    /** Far longer than any of these tests, so every pass must come from a wakeup. */
    private static final Duration POLL_INTERVAL = Duration.ofHours(1);

    private final FakeReplica replica = new FakeReplica();
    private final ReconcileLoop reconcileLoop = ReconcileLoop.start(
            replica,
            ReconcilePolicy.DEFAULT,
            new ReconcileLoop.Context(TimeSource.SYSTEM, new SplittableRandom(7), POLL_INTERVAL));

    @AfterEach
    void stop() throws InterruptedException {
        reconcileLoop.close();
    }

    private void lead() {
        var term = replica.status().term();
        reconcileLoop.roleChanged(new RoleChange(RaftRole.LEADER, term, FakeReplica.SELF));
    }

    private List<Long> termsOfDecisions() {
        return new ReconcilerView(replica.state(), replica.status())
                .keys().stream()
                        .filter(it -> it.key().equals(AutoClusterKeys.NOW))
                        .flatMap(it -> DecisionLogEntry.read(it.value()).stream())
                        .map(DecisionLogEntry::term)
                        .toList();
    }

    /** Otherwise a poll interval would add to the election time after a leader's death. */
    @Test
    void aNewLeaderReconcilesAtOnce() throws InterruptedException {
        var term = replica.status().term();
        lead();
        eventually("the decision is of the current term", this::termsOfDecisions, it -> it.equals(List.of(term)));
    }

    @Test
    void aReelectedLeaderReconcilesAtOnceToo() throws InterruptedException {
        lead();
        eventually("a decision is recorded", this::termsOfDecisions, it -> !it.isEmpty());
        replica.becomeLeader();
        lead();
        var term = replica.status().term();
        eventually("the decision is of the current term", this::termsOfDecisions, it -> it.equals(List.of(term)));
    }
}
