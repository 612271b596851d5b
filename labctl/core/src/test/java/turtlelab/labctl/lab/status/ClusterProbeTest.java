package turtlelab.labctl.lab.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import turtlelab.common.quorum.Voters;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.Signal;

class ClusterProbeTest extends FakeLabFixture {

    @Test
    void theQuorumArithmeticFollowsTheFailures() throws Exception {
        up(3);
        assertThat(status().describeQuorum().orElseThrow()).endsWith("3 are voting, so 1 may fail.");
        assertThat(status().reports()).extracting(NodeReport::role).containsExactly("leader", "follower", "follower");
        kill(3);
        var degraded = status();
        assertThat(degraded.describeQuorum().orElseThrow()).endsWith("so none may fail.");
        assertThat(List.of(degraded.hasHealthyQuorum(), degraded.areHealthy(nodes(1, 2))))
                .containsOnly(true);
        assertThat(List.of(degraded.isHealthy(), degraded.isFlawless(), degraded.areHealthy(nodes(1, 3))))
                .containsOnly(false);
        assertThat(degraded.members()).extracting(MemberReport::role).containsExactly("leader", "follower", "voter");
        driver.isolated.add("turtle2");
        assertThat(status().describeQuorum().orElseThrow()).endsWith("voting: writes fail.");
        assertThat(status().hasHealthyQuorum()).isFalse();
        kill(2);
        assertThat(status().describeQuorum().orElseThrow()).endsWith("since only 1 runs: writes fail.");
        assertThat(status().hasRunningNode()).isTrue();
        kill(1);
        assertThat(status().hasRunningNode()).isFalse();
        assertThat(status().describeQuorum()).isEmpty();
    }

    @Test
    void aMemberThatHasNeverStartedMakesTheClusterUnhealthy() throws Exception {
        up(3);
        provider.node(node(4)).member().add(false);
        var status = status();

        assertThat(status.allHealthy()).isTrue();
        assertThat(status.isHealthy()).isFalse();
        assertThat(status.voters()).isEqualTo(new Voters(3, 1, 3));
        assertThat(LabMembership.require(lab, node(1)).count(all())).isEqualTo(status.voters());
        assertThat(status.otherMembers().getFirst().health()).isEqualTo(NodeHealth.UNSTARTED);
        assertThat(status.otherMembers().getFirst().name()).isEqualTo("a4");
        assertThat(diagnosis()).contains("has never started; it counts toward the quorum", "labctl add turtle4");
    }

    @Test
    void aLearnerIsHealthyButNoVoter() throws Exception {
        up(3);
        driver.cluster().demote("turtle3");
        var status = status();

        assertThat(status.isHealthy()).isTrue();
        assertThat(status.isFlawless()).isFalse();
        assertThat(status.learnerCount()).isOne();
        assertThat(status.voters()).isEqualTo(new Voters(2, 0, 2));
        assertThat(status.report(node(3)).role()).isEqualTo("learner");
        driver.complaints.put("turtle2", 1);
        assertThat(status().hasHealthyQuorum()).isFalse();
    }

    @Test
    void aMemberOutsideTheLabCountsAndMayLead() throws Exception {
        up(3);
        driver.cluster().preferredLeader = "turtle3";
        open(lab.spec().withNodes(2));
        var status = status();
        assertFlawless(3);
        assertThat(status.leader()).isEmpty();
        assertThat(status.leaderOf(status.report(node(1)).status().orElseThrow()))
                .isEqualTo(status.otherMembers().getFirst().status())
                .isPresent();
        assertThat(LabMembership.require(lab, node(1)).runningVoters(nodes(1))).containsExactly("turtle1", "a3");

        driver.isolated.add("turtle3");
        assertThat(diagnosis()).contains("is unhealthy, and is not a node of this lab");
        kill(3);
        assertThat(diagnosis()).contains("is unreachable", "`labctl ctl member remove a3`");
        assertThat(LabMembership.require(lab, node(1)).runningVoters(nodes(1))).containsExactly("turtle1");
    }

    @Test
    void eachNodeGetsItsOwnSymptom() throws Exception {
        up(5);
        driver.complaints.put("turtle2", Integer.MAX_VALUE);
        lab.signal(node(4), Signal.STOP);
        crash(5, "surprise");

        assertThat(symptoms())
                .containsExactly(Symptom.NONE, Symptom.READ_FAILED, Symptom.NONE, Symptom.PAUSED, Symptom.EXITED);
        assertThat(status().report(node(2)).reason()).contains("request timed out");
        assertThat(status().reports()).filteredOn(NodeReport::hasFailed).hasSize(1);
        assertThat(new ClusterProbe(lab).probe(nodes(1)).report(node(2)).isHealthy())
                .isTrue();
        lab.wipe(node(5));
        assertThat(symptoms()).endsWith(Symptom.UNPROVISIONED);
    }

    @Test
    void aVerdictWaitsOnlyForANodeThatMayStillRecover() throws Exception {
        up(3);
        long start = lab.time().nanos();
        driver.complaints.put("turtle2", 3);
        assertThat(new ClusterProbe(lab).settle().isHealthy()).isFalse();
        assertThat(new ClusterProbe(lab).examine().isHealthy()).isTrue();
        kill(1, 2, 3);
        new ClusterProbe(lab).examine();
        assertThat(lab.time().since(start)).hasMillis(400);
    }

    @Test
    void differentRevisionsAtRestAreDivergenceButLagIsNot() throws Exception {
        up(3);
        driver.data("turtle3").revision = 4;
        assertThat(symptoms()).containsExactly(Symptom.NONE, Symptom.NONE, Symptom.DIVERGED);
        assertThat(status().report(node(3)).reason())
                .endsWith("hash 1004 at revision 4, against hash 1005 at revision 5 on turtle1, turtle2");

        driver.data("turtle3").appliedIndex = 10;
        assertThat(new ClusterProbe(lab).compareHashes(status()).showsAgreement(status()))
                .isTrue();
        driver.data("turtle3").hash = 2;
        assertFlawless(3);
        assertThat(diagnosis()).contains("hash 2004 at revision 4");
    }

    @Test
    void twoMembersThatDifferHaveNoMajority() throws Exception {
        up(2);
        driver.data("turtle2").hash = 2;
        assertFlawless(2);
        driver.cluster().corrupt.add(0L);
        assertThat(symptoms()).containsOnly(Symptom.DISPUTED);
    }

    @Test
    void aDatabaseAheadOfTheLogIsBelievedOnlyFromThisRunsLog() throws Exception {
        up(1);
        driver.data("turtle1").revision = 12;
        driver.appendToLog(node(1), "restore consistentIndex\",\"index\":11");
        assertFlawless(1);
        driver.appendToLog(node(1), "restore consistentIndex\",\"index\":12");
        assertThat(status().report(node(1)).reason()).endsWith("applied entry 12, but the log ends at 11");
        edit(1, "ETCD_LOG_LEVEL", "warn");
        assertFlawless(1);
    }

    @Test
    void aCopyIsKnownByItsResponseOrByItsLog() throws Exception {
        up(3);
        startOnCopy(2, 3);
        assertThat(status().report(node(3)).reason()).isEqualTo("it runs on the data of turtle2");
        assertThat(status().member(node(3)).orElseThrow().status()).isEmpty();
        assertThat(diagnosis()).contains("calls it turtle3, and sends its clients to", "to restore by hand");

        driver.silences.put("turtle3", Integer.MAX_VALUE);
        driver.appendToLog(node(3), "starting member a3");
        assertThat(symptoms()).endsWith(Symptom.NO_RESPONSE);
        driver.appendToLog(node(3), "starting member a2");
        assertThat(status().report(node(3)).reason()).isEqualTo("its log shows that it runs on the data of turtle2");
    }

    @Test
    void clustersAreCountedAlsoWithoutTheClientApi() throws Exception {
        up(3);
        var probe = new ClusterProbe(lab);
        assertThat(probe.countClusters(status())).isOne();
        driver.strangers.add("turtle3");
        assertThat(status().hasHealthyQuorum()).isFalse();
        assertThat(status().member(node(3)).orElseThrow().isHealthy()).isFalse();
        driver.silences.put("turtle3", Integer.MAX_VALUE);

        assertThat(probe.countClusters(status())).isEqualTo(2);
        assertThat(symptoms()).endsWith(Symptom.OTHER_CLUSTER);
    }

    @Test
    void aForcedClusterBesideTheOldOneIsNotTheMainOne() throws Exception {
        up(3);
        kill(1);
        edit(1, "ETCD_FORCE_NEW_CLUSTER", "true");
        lab.launch(node(1));
        var status = status();

        assertThat(status.leader().orElseThrow().node()).isEqualTo(node(2));
        assertThat(status.members()).hasSize(3);
        assertThat(status.leaderOf(status.report(node(3)).status().orElseThrow()))
                .isEqualTo(status.report(node(2)).status());
        assertThat(new ClusterProbe(lab).countClusters(status)).isEqualTo(2);
        assertThat(ClusterProbe.countOutsiders(all().stream().map(lab::endpoint).toList(), driver.requestTimeout()))
                .isOne();
    }

    @Test
    void aStartDoesNotAdviseReplacingAMajorityThatIsElectingALeader() throws Exception {
        foundOtherClusterOnLeader();
        kill(1);
        driver.questionsToElection.set(12);

        assertThatThrownBy(() -> provider.start(nodes(1))).hasMessageContaining("`labctl replace turtle1`");
    }

    @Test
    void aVerdictAwaitsTheElectionOfAMajorityOutsideTheMainCluster() throws Exception {
        foundOtherClusterOnLeader();
        driver.questionsToElection.set(6);

        assertThat(new ClusterProbe(lab).examine().split().orElseThrow().outsiders())
                .containsExactly(node(1));
    }

    private void foundOtherClusterOnLeader() throws Exception {
        up(3);
        kill(1);
        var settings = lab.conf(node(1));
        edit(1, "ETCD_FORCE_NEW_CLUSTER", "true");
        driver.strangers.add("turtle1");
        lab.launch(node(1));
        lab.settings(node(1)).write(settings);
    }

    @Test
    void aListWithoutALeaderRemovesNobody() throws Exception {
        up(3);
        kill(2, 3);
        driver.cluster().drop("turtle3");
        assertThat(symptoms()).containsExactly(Symptom.NO_LEADER, Symptom.STOPPED, Symptom.STOPPED);
    }

    @Test
    void theClientApiTellsTheMembersIfThePeerPortIsClosed() throws Exception {
        up(1);
        driver.closePeerPort(node(1));
        assertFlawless(1);
        assertThat(diagnosis())
                .contains(
                        "it runs, but no connection to 127.0.0.1:",
                        "open the port 127.0.0.1:",
                        "unless turtle1 is still starting");
    }

    @Test
    void aMemberAtAnotherUrlIsMatchedByItsName() throws Exception {
        up(3);
        misplaceMember(3);
        assertThat(status().isFlawless()).isFalse();
        assertThat(status().member(node(3)).orElseThrow().problem().orElseThrow())
                .startsWith("turtle3: ")
                .endsWith(lab.urls(node(3)).peer());
    }

    @Test
    void aSettingNamesItsNodeUnlessAllHaveIt() throws Exception {
        assertThat(new EffectiveSettings(Map.of("one", Map.of("a", "1"), "two", Map.of())))
                .hasToString("one:a=1");
    }
}
