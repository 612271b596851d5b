package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fixture.FakeLabFixture;

class AddNodeActionTest extends FakeLabFixture {
    private NodeSpec add(String name, boolean asLearner) throws InterruptedException {
        return provider.add(name, asLearner, Duration.ZERO);
    }

    @Test
    void aLearnerVotesOnlyAfterItsStartSoTheQuorumHolds() throws Exception {
        up(1);
        assertThat(add("", true).name()).isEqualTo("turtle2");

        assertThat(acts()).containsExactly("add learner", "launch turtle2", "promote learner turtle2");
        assertThat(progress.of("turtle2")).startsWith("learner added").endsWith("promoted to voter");
        assertThat(driver.cluster().quorumLosses()).isZero();
        assertThat(lab.folder().recorded().orElseThrow().nodes()).hasSize(2);
        assertFlawless(2);
    }

    @Test
    void aSecondVoterCostsTheQuorumUntilItStartsAndIsWarnedOf() throws Exception {
        up(1);
        provider.add("second", false, Duration.ofHours(1));

        assertThat(acts()).containsExactly("add member", "launch second");
        assertThat(output()).contains("one member becomes two", "second: member added");
        assertThat(driver.cluster().quorumLosses()).isOne();
        assertThat(lab.time().since(0)).isGreaterThanOrEqualTo(Duration.ofHours(1));
    }

    @Test
    void aClusterThatIsNotHealthyGetsNoMember() throws Exception {
        up(3);
        assertRefused(() -> add("turtle2", true), "has a node 'turtle2' already");
        kill(3);
        assertRefused(() -> add("", true), "a healthy cluster only", "labctl up");
        assertRefused(() -> add("", false), "could cost the quorum");
        kill(2);
        assertRefused(() -> add("", true), "no leader");
    }

    @Test
    void aWrongPeerUrlOrSlowedTimeWouldKeepTheMemberOut() throws Exception {
        up(3);
        misplaceMember(3);
        assertRefused(() -> add("", true), "could not join", "member update");
        slowDownTime();
        assertRefused(() -> add("", true), "time normal");
    }

    @Test
    void anInterruptedAddContinuesWithItsVoterEvenWithoutALeader() throws Exception {
        up(1);
        provider.node(node(2)).member().add(false);
        add("", true);

        assertThat(acts()).containsExactly("add member", "launch turtle2");
        assertThat(output()).contains("member found");
        assertFlawless(2);
    }

    @Test
    void aRunningLearnerIsOnlyPromotedAndNeverRolledBack() throws Exception {
        up(3);
        driver.cluster().demote("turtle3");
        driver.isolated.add("turtle3");
        assertRefused(() -> add("turtle3", true), "not healthy");

        driver.isolated.clear();
        add("", true);
        assertThat(driver.acts).containsExactly("promote learner turtle3");
    }

    @Test
    void aNewLearnerThatDoesNotCatchUpIsRolledBack() throws Exception {
        up(1);
        driver.isolated.add("turtle2");
        assertFails(() -> add("", true), "not healthy");

        assertThat(acts()).endsWith("remove learner turtle2", "SIGTERM turtle2", "destroy turtle2");
        assertThat(output()).contains("removed from the cluster and the lab");
        assertFlawless(1);
    }
}
