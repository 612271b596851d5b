package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.api.MachineState;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fixture.FakeLabFixture;

class RemoveActionTest extends FakeLabFixture {

    private void remove(String... names) throws InterruptedException {
        provider.remove(
                Stream.of(names).map(lab.spec()::node).toList(), it -> driver.acts.add("unpublish " + it.name()));
    }

    @Test
    void theMemberLeavesBeforeItsRecordsItsProcessAndItsFiles() throws InterruptedException {
        up(3);
        var endpoint = lab.endpoint(node(3));

        remove("turtle3");

        assertThat(acts())
                .containsSubsequence(
                        "remove member turtle3",
                        "unpublish turtle3",
                        "SIGTERM turtle3",
                        "keep the data of turtle3",
                        "destroy turtle3");
        assertThat(lab.folder().recorded().orElseThrow().nodeNames()).containsExactly("turtle1", "turtle2");
        assertThat(lab.endpoints()).doesNotContain(endpoint);
        assertThat(output()).contains("turtle3.removed", "2 voters need 2");
        assertFlawless(2);
    }

    @Test
    void aLeaderHandsOverToAVotingNodeThatStays() throws InterruptedException {
        up(5);
        driver.isolated.add("turtle2");

        remove("turtle1", "turtle3", "turtle2");

        assertThat(acts())
                .filteredOn(it -> it.matches("(remove|move) .*"))
                .containsExactly(
                        "remove member turtle2",
                        "remove member turtle3",
                        "move the leadership to turtle4",
                        "remove member turtle1");
        assertThat(driver.cluster().quorumLosses()).isZero();
        assertFlawless(2);
    }

    @Test
    void aVoterThatTheQuorumNeedsStaysAndADeadOneMayGo() throws InterruptedException {
        up(3);
        kill(3);

        assertRefused(() -> remove("turtle2"), "could cost the quorum");
        remove("turtle3");

        assertFlawless(2);
    }

    @Test
    void nothingIsRemovedWithoutALeader() throws InterruptedException {
        up(3);
        kill(2, 3);

        assertRefused(() -> remove("turtle3"), "no leader", "labctl up");
    }

    @Test
    void theLastNodeAndTheLastMemberStay() throws InterruptedException {
        up(3);
        assertRefused(() -> remove("turtle1", "turtle2", "turtle3"), "labctl down");

        driver.cluster().drop("turtle2");
        driver.cluster().drop("turtle3");
        kill(2, 3);
        assertRefused(() -> remove("turtle1"), "the last member");
    }

    @Test
    void statusOffersToFinishARemovalByHand() throws InterruptedException {
        up(3);
        driver.cluster().drop("turtle3");
        kill(3);
        assertThat(diagnosis()).contains("`labctl remove turtle3`");
        assertRefused(() -> provider.add("turtle3", true, Duration.ZERO), "`labctl remove turtle3`");

        remove("turtle3");

        assertThat(acts())
                .contains("unpublish turtle3", "keep the data of turtle3")
                .doesNotContain("remove member turtle3");
        assertFlawless(2);
    }

    @Test
    void aLaterNodeOfTheSameNameInheritsNoFaultSettingOrClientEndpoint() throws InterruptedException {
        up(3);
        provider.reconfigure(lab.spec().withSettings(lab.spec().settings().with("turtle3:log-level", "debug")));
        provider.faults().add(FaultSpec.parse("kill turtle3"), false);
        var staying = new ClientEndpoints.Endpoint("app", "turtle1", 1);
        new ClientEndpoints(lab).write(List.of(staying, new ClientEndpoints.Endpoint("app", "turtle3", 2)));

        remove("turtle3");

        assertThat(new ClientEndpoints(lab).all()).containsExactly(staying);
        assertThat(new FaultStore(lab.faultDaemon()).read().faults()).isEmpty();
        var added = provider.add("turtle3", true, Duration.ZERO);
        assertThat(lab.conf(added).get("ETCD_LOG_LEVEL")).isEmpty();
        assertFlawless(3);
    }

    @Test
    void theAlarmOfACorruptMemberLeavesWithIt() throws InterruptedException {
        up(3);
        driver.cluster().corrupt.add(driver.cluster().member("turtle3").id());

        remove("turtle3");

        assertFlawless(2);
    }

    @Test
    void aNodeWhoseMachineIsGoneLeavesWithoutItsData() throws InterruptedException {
        up(3);
        kill(3);
        driver.poweredOff.add("turtle3");

        remove("turtle3");

        assertThat(output()).contains("its data is not kept");
        assertFlawless(2);
    }

    @Test
    void aMachineThatIsOffIsBootedForItsData() throws InterruptedException {
        up(3);
        kill(3);
        driver.poweredOff.add("turtle3");
        driver.machines = MachineState.OFF;

        remove("turtle3");

        assertThat(driver.acts).containsSubsequence("create turtle3", "keep the data of turtle3", "destroy turtle3");
    }

    @Test
    void anAddFinishesTheRollbackOfAnEarlierOne() throws InterruptedException {
        up(3);
        driver.dying.add("turtle4");
        driver.undeletable.add("turtle4");
        assertFails(() -> provider.add("", true, Duration.ZERO), "turtle4");
        assertThat(lab.spec().nodeNames()).contains("turtle4");
        driver.dying.clear();
        driver.undeletable.clear();

        assertThat(provider.add("", true, Duration.ZERO).name()).isEqualTo("turtle4");

        assertFlawless(4);
    }
}
