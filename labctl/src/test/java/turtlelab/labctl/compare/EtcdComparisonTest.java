package turtlelab.labctl.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.render.ProgressReporter;

/** Measures the claims of the two posts against real etcd. */
@Execution(ExecutionMode.CONCURRENT)
class EtcdComparisonTest {

    @BeforeEach
    void assumeEtcd() {
        assumeTrue(
                ProgramLocator.ofThisMachine(System.getenv()).onPath("etcd").isPresent(),
                "skipped: no etcd on the PATH (apt install etcd-server)");
    }

    @Test
    void aVoterTakesTheOnlyNodeDownAndALearnerDoesNot() throws InterruptedException {
        var hesitation = Duration.ofMillis(1200);
        var compared =
                new MemberAddComparison(Engine.ETCD, "64m", hesitation, ProgressReporter.silent())
                        .run();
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
        var compared =
                new StartupComparison(Engine.ETCD, "64m", 3, apart, ProgressReporter.silent())
                        .run();
        var staggered = compared.ways().get(1).writeTimeline();
        assertThat(staggered.firstWrite()).isGreaterThanOrEqualTo(apart);
        assertThat(compared.ways().get(0).writeTimeline().marks()).hasSize(5);
    }
}
