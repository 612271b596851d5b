package turtlelab.labctl.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.render.ProgressReporter;

/** Measures the claims of the two posts against real etcd. */
@NeedsEtcd
@StartsCluster
class EtcdComparisonIT {

    @Test
    void aVoterTakesTheOnlyNodeDownAndALearnerDoesNot() throws InterruptedException {
        // The outage must outlast a stall of the machine, during which no write is attempted.
        var hesitation = TestTimeouts.ofSeconds(3);
        var compared = new MemberAddComparison(Engine.ETCD, "64m", hesitation, ProgressReporter.silent()).run();
        var voter = compared.ways().get(0).writeTimeline();
        var learner = compared.ways().get(1).writeTimeline();
        assertThat(voter.longestOutage()).isGreaterThan(Duration.ofMillis(300));
        assertThat(learner.longestOutage()).isLessThan(voter.longestOutage());
        assertThat(learner.marks())
                .extracting(WriteTimeline.Mark::what)
                .startsWith("learner added", "starting")
                .endsWith("promoted to voter");
    }

    @Test
    void aStaggeredStartWaitsForTheNodeThatCompletesTheQuorum() throws InterruptedException {
        var apart = Duration.ofMillis(400);
        var compared = new StartupComparison(Engine.ETCD, "64m", 3, apart, ProgressReporter.silent()).run();
        var staggered = compared.ways().get(1).writeTimeline();
        assertThat(staggered.firstWrite()).isGreaterThanOrEqualTo(apart);
        assertThat(compared.ways().get(0).writeTimeline().marks()).hasSize(5);
    }
}
