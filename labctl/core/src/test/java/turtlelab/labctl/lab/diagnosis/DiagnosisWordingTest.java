package turtlelab.labctl.lab.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.cert.CertProblem;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.cert.LabCa;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.Symptom;

/** Tests the details of a diagnosis that {@link DiagnosisTable} abbreviates, and the limits of its rules. */
class DiagnosisWordingTest {
    private final EvidenceBuilder lab = new EvidenceBuilder(3);
    private final EvidenceBuilder.Node third = lab.node(3);

    private LabDiagnosis diagnose() {
        return LabDiagnosis.of(lab.build());
    }

    private String text() {
        return diagnose().explain("lab");
    }

    @Test
    void aTakenAddressIsNamedWithItsHolderEvenInAnIncident() throws Exception {
        third.show(Symptom.STOPPED).taken = Optional.of(Diagnostic.problem("held by nc", "kill 7"));
        lab.conditions = new LabConditions(List.of(), false, false, true);
        assertThat(text()).startsWith("lab:").contains("it cannot listen at its address", "held by nc: kill 7");

        third.edit(NodeConf.LISTEN_CLIENT_URLS, "http://10.0.0.9:1");
        assertThat(text()).contains("its settings differ");
    }

    @Test
    void aDeadRelayDoesNotStartAWipedNode() throws Exception {
        lab.facts.add(Fact.RELAY_DOWN);
        third.wipe();
        assertThat(text()).contains("`labctl start turtle1 turtle2`");
    }

    @Test
    void aCertificateIsWarnedOfForTwoWeeksAndAUsersRevocationIsNoProblem() throws Exception {
        lab.certificates.add(new Evidence.Certificate(LabCa.SELF, CertProblem.NONE, 15));
        assertThat(diagnose().checks().toString()).contains("all 1 certificates are valid");
        lab.certificates.add(
                new Evidence.Certificate(new CertSubject("ada", "ada", List.of()), CertProblem.REVOKED, 99));
        lab.certificates.set(0, new Evidence.Certificate(LabCa.SELF, CertProblem.NONE, 14));

        assertThat(diagnose().findings()).hasSize(2).noneMatch(Finding::isProblem);
        assertThat(diagnose().checks().toString()).doesNotContain("certificates");
        assertThat(text()).contains("expires within 14 days", "labctl certs create");
    }

    @Test
    void onlyANodesOwnCertificateExplainsItsExit() throws Exception {
        lab.expire("turtle2-peer");
        third.exit("surprise");
        assertThat(text()).contains("The cause is unknown");
        lab.expire("turtle3-peer");
        assertThat(text()).doesNotContain("The cause is unknown");
    }

    @Test
    void aCertificateIsNotRenewedForAMistakenAddress() throws Exception {
        lab.expire("turtle2-server").expire("turtle3-server");
        third.edit(NodeConf.LISTEN_CLIENT_URLS, "http://10.0.0.9:1").exit("bad --listen-client-urls");
        assertThat(text()).contains("certs renew turtle2-server`");
    }

    @Test
    void aMembershipChangeGoesToTheLeaderIfAnotherNodeCouldFailIt() throws Exception {
        lab.addMember("");
        third.isLearner = true;
        assertThat(text()).contains("ctl --endpoints turtle1 member remove");
        third.show(Symptom.READ_FAILED).isLearner = false;
        assertThat(text()).contains("ctl --endpoints turtle1 member remove");
        lab.nodes.forEach(it -> it.show(Symptom.NO_LEADER));
        assertThat(text()).doesNotContain("member remove");
    }

    @Test
    void theSecondOfTwoVotersIsStartedRatherThanGivenUp() throws Exception {
        var single = new EvidenceBuilder(1);
        single.node(1).show(Symptom.NO_LEADER);
        single.next = Optional.of(new Evidence.NextNode("turtle2", single.addMember("")));
        assertThat(LabDiagnosis.of(single.build()).fix()).startsWith("run `labctl add turtle2`");
    }

    @Test
    void aMovedNodeIsTakenForRemovedOnlyIfNoStartedMemberIsMissing() throws Exception {
        third.move(false).show(Symptom.REMOVED);
        lab.addMember("");
        assertThat(text()).doesNotContain("no member has its peer URL");
        lab.addMember("renamed");
        assertThat(text()).contains("no member has its peer URL");
    }

    @Test
    void aMissingWalIsBlamedUnlessTheDiskIs() throws Exception {
        lab.nodes.forEach(it -> it.show(Symptom.STOPPED));
        third.wipe().exit("surprise");
        assertThat(text()).contains("surprise; it has been a member", "`labctl start turtle1 turtle2`");
        third.exit("input/output error");
        assertThat(text()).doesNotContain("it has been a member");
    }

    @Test
    void onlyALoweredQuotaIsBlamed() throws Exception {
        third.show(Symptom.FULL).edit("ETCD_QUOTA_BACKEND_BYTES", "0");
        assertThat(text()).doesNotContain("--reset");
        third.edit("ETCD_QUOTA_BACKEND_BYTES", "1000");
        assertThat(text()).contains("--reset quota-backend-bytes`");
    }

    @Test
    void dataThatWasLeftBehindMattersOnlyIfItIsNewer() throws Exception {
        third.edit(NodeConf.DATA_DIR, "/new").edit("ETCD_FORCE_NEW_CLUSTER", "false");
        third.leftBehind = Optional.of(new DatabaseState.Readable(20));
        assertThat(text()).isEqualTo("lab");
        third.revision = 0;
        assertThat(text()).isEqualTo("lab");
        third.revision = 19;
        assertThat(text()).contains("--reset data-dir");
    }

    @Test
    void halfAMoveIsUndone() throws Exception {
        third.move(false).edits.removeFirst();
        third.edit(NodeConf.LISTEN_PEER_URLS, "http://10.0.0.98:2380");
        assertThat(text()).contains("--reset", "listen-peer-urls").doesNotContain("member update");
    }

    @Test
    void aMoveThatTheMemberListLacksIsASuspect() throws Exception {
        third.move(false).exit("surprise");
        assertThat(text()).contains("--reset listen-peer-urls");
    }

    @Test
    void aRestoreNeverBeginsWithTheMemberThatDiffers() throws Exception {
        third.show(Symptom.DIVERGED).revision = 99;
        lab.divergedReplacement = Optional.of(third.spec);
        assertThat(text()).contains("--from turtle1");
    }

    @Test
    void aSilentNodeRunsButOneOnALostMachineDoesNot() throws Exception {
        lab.node(2).show(Symptom.MACHINE_LOST);
        third.show(Symptom.NO_RESPONSE);
        var status = lab.build().status();
        assertThat(status.members()).extracting(status::runs).containsExactly(true, false, true);
        assertThat(diagnose().findings())
                .filteredOn(it -> it.concerns(third.spec))
                .hasSize(1);
    }
}
