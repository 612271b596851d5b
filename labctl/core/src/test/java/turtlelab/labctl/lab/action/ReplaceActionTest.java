package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.fixture.TestLabs;

class ReplaceActionTest extends FakeLabFixture {
    private void replace(int... numbers) throws InterruptedException {
        provider.replace(nodes(numbers));
    }

    @Test
    void theLeaderRejoinsAsALearnerAndKeepsItsOldData() throws Exception {
        up(3);
        var old = driver.data("turtle1");
        edit(1, "ETCD_LOG_LEVEL", "debug");
        replace(1);

        assertThat(acts())
                .containsExactly(
                        "remove member turtle1",
                        "SIGTERM turtle1",
                        "set aside the data of turtle1",
                        "add learner",
                        "launch turtle1",
                        "promote learner turtle1");
        assertThat(progress.of("turtle1"))
                .containsSubsequence("member removed", "wiped", "learner added", "promoted to voter", "healthy");
        assertThat(output()).contains("keeps its old data in", "gets the lab's value again", "turtle2: healthy");
        assertThat(driver.oldDisks).containsValue(old);
        assertThat(driver.cluster().quorumLosses()).isZero();
        assertFlawless(3);
    }

    @Test
    void whatCouldCostTheQuorumOrAllDataIsRefused() throws Exception {
        up(3);
        assertRefused(() -> replace(1, 2, 3), "no node would keep the data");
        driver.complaints.put("turtle2", Integer.MAX_VALUE);
        assertRefused(() -> replace(3), "could cost the quorum");
        kill(2);
        assertRefused(() -> replace(3), "could cost the quorum");
        kill(1);
        assertRefused(() -> replace(3), "no other member");
    }

    @Test
    void aLearnerCannotGiveTheOnlyVoterItsData() throws Exception {
        up(2);
        driver.cluster().demote("turtle2");
        assertRefused(() -> replace(1), "no other member");
    }

    @Test
    void twoDeadMembersAreReplacedOnlyTogether() throws Exception {
        up(5);
        kill(4, 5);
        assertRefused(() -> replace(5), "while turtle4 is down");
        replace(4, 5);

        assertThat(acts()).startsWith("remove member turtle4", "remove member turtle5");
        assertFlawless(5);
    }

    @Test
    void aNodeThatCouldNotRejoinStaysAMember() throws Exception {
        up(3);
        driver.unwritable.add("turtle3");
        assertRefused(() -> replace(3), "cannot write to");
        driver.unwritable.clear();
        misplaceMember(2);
        assertRefused(() -> replace(3), "could not rejoin");
        driver.cluster().demote("turtle2");
        assertRefused(() -> replace(3), "one learner at a time");
        driver.closePeerPort(node(3));
        assertRefused(() -> replace(3), "open the port");
        slowDownTime();
        assertRefused(() -> replace(3), "time normal");
    }

    @Test
    void aRevokedCertificateIsRenewedFirst() throws Exception {
        open(TestLabs.onSharedAddress(3).withTls(true));
        new ProvisionAction(lab, progress).run();
        assertThat(diagnosis()).doesNotContain("certificate");
        lab.authority().revoke(lab.certificates(node(3)).subjects().getLast());

        assertRefused(() -> replace(3), "certs renew turtle3-peer");
        assertThat(diagnosis()).contains("certs renew turtle3-peer");
    }

    @Test
    void aSecondAttemptDoesNotDisplaceTheOldData() throws Exception {
        up(3);
        var old = driver.data("turtle3");
        driver.isolated.add("turtle3");
        assertFails(() -> replace(3), "`labctl replace turtle3` resumes");
        driver.isolated.clear();
        replace(3);

        assertThat(driver.oldDisks).containsValue(old);
        assertFlawless(3);
    }

    @Test
    void aLearnerWithoutAnOldCopyKeepsItsData() throws Exception {
        up(3);
        driver.cluster().demote("turtle3");
        replace(3);
        assertThat(acts()).contains("set aside the data of turtle3");
    }

    @Test
    void theAlarmsThatADivergedLeaderRaisedAreDisarmed() throws Exception {
        up(3);
        driver.data("turtle1").hash = 2;
        driver.cluster().members().forEach(it -> driver.cluster().corrupt.add(it.id()));
        driver.cluster().corrupt.add(0L);
        replace(1);
        assertFlawless(3);
    }

    @Test
    void aReplacementWithOtherKeysIsNoSuccess() throws Exception {
        up(3);
        driver.cluster().replayedHash = 2;
        assertFails(() -> replace(3), "has other keys", "a new member differs too", "restart --from turtle1");

        driver.data("turtle3").hash = 1;
        driver.data("turtle2").hash = 3;
        assertThat(diagnosis()).contains("replace turtle2").doesNotContain("a new member differs");
    }

    @Test
    void aReplacementThatDiffersFromTheOnlyOtherMemberIsNoSuccess() throws Exception {
        up(2);
        driver.cluster().replayedHash = 2;
        assertFails(() -> replace(2), "has other keys", "no majority agrees", "restart --from turtle1");
    }

    @Test
    void replacementsThatLackKeysDoNotOutvoteTheirSource() throws Exception {
        up(3);
        provider.stop(all());
        new ForceNewCluster(lab, progress, Duration.ofSeconds(1)).run(nodes(3));
        driver.data("turtle3").hash = 2;
        driver.data("turtle3").revision = driver.data("turtle1").revision + 1;

        assertFails(() -> replace(1, 2), "turtle1 was replaced, but has other keys", "restart --from turtle3");
        assertThat(diagnosis()).contains("restart --from turtle3").doesNotContain("replace turtle3");
    }

    @Test
    void aReplacementIsNotBlamedForADisputeAmongTheOthers() throws Exception {
        up(4);
        driver.data("turtle2").hash = 2;
        driver.data("turtle3").hash = 3;
        replace(4);
        assertThat(diagnosis()).contains("no majority agrees");
    }

    @Test
    void aCopyIsStoppedBeforeAnyMemberIsRemoved() throws Exception {
        up(3);
        startOnCopy(2, 3);
        replace(3);
        assertThat(acts()).startsWith("SIGTERM turtle3", "remove member turtle3");
    }

    @Test
    void theMainClusterDecidesAlthoughAStrangerComesFirst() throws Exception {
        up(3);
        provider.stop(all());
        new ForceNewCluster(lab, progress, Duration.ofSeconds(1)).run(nodes(1));
        nodes(2, 3).forEach(lab::launch);
        assertRefused(() -> replace(3), "could cost the quorum");
    }
}
