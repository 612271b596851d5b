package turtlelab.node.auto;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.PlanAction;
import turtlelab.common.membership.auto.ReconcileStep;
import turtlelab.common.membership.auto.StoredKey;
import turtlelab.common.membership.auto.Volunteer;
import turtlelab.node.base.TimeSource;
import turtlelab.node.replica.FakeReplica;

/**
 * Tests that a leader's decision applies only in its own term, and only if the keys are unchanged.
 */
class ReconcileExecutorTest {
    private static final String PENALTY = AutoClusterKeys.PENALTY + "h3";

    private final FakeReplica replica = new FakeReplica();
    private final ReconcileExecutor executor =
            new ReconcileExecutor(replica, TimeSource.SYSTEM, new SplittableRandom(7));
    private final long term = replica.status().term();

    private Optional<String> penalise(PlanAction.Unchanged... conditions) throws InterruptedException {
        var note = new PlanAction.KeyOp.PutWithTtl(PENALTY, "1", Duration.ofSeconds(30));
        return executor.execute(new PlanAction.Write(List.of(note), List.of(conditions)), term);
    }

    private List<String> keys() {
        var view = new ReconcilerView(replica.state(), replica.status());
        return view.keys().stream().map(StoredKey::key).toList();
    }

    @Test
    void anUpdateIsWrittenInTheTermInWhichItWasDecided() throws InterruptedException {
        assertThat(penalise()).isEmpty();
        assertThat(keys()).containsExactly(PENALTY);
    }

    /** Otherwise a host that the next leader has just added would be passed over for a while. */
    @Test
    void aDeposedLeaderPenalisesNobody() throws InterruptedException {
        replica.becomeLeader();
        assertThat(penalise()).contains("NOT_LEADER");
        assertThat(keys()).isEmpty();
    }

    /** A nominee is promoted once it has caught up; until then it does not affect the quorum. */
    @Test
    void aNomineeIsAddedAsALearner() throws InterruptedException {
        var h3 = new Volunteer("h3", List.of("http://127.0.0.9:2380"), "", 1);
        assertThat(executor.execute(new PlanAction.Change(new ReconcileStep.Nominate(h3)), term))
                .isEmpty();
        var membership = replica.status().membership();
        assertThat(membership.peers()).filteredOn(it -> it.learner()).hasSize(1);
        assertThat(membership.peers()).filteredOn(it -> !it.learner()).hasSize(1);
    }

    @Test
    void anUpdateThatDependsOnAChangedKeyIsNotWritten() throws InterruptedException {
        assertThat(penalise()).isEmpty();
        assertThat(penalise(new PlanAction.Unchanged(PENALTY, 0))).contains("a key was changed concurrently");
    }
}
