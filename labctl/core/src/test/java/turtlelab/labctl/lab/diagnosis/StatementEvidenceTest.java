package turtlelab.labctl.lab.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.cert.CertProblem;
import turtlelab.labctl.lab.status.NodeLogProbe;
import turtlelab.labctl.lab.status.Symptom;

/** Tests that a diagnosis states only what its evidence shows. */
class StatementEvidenceTest {
    private final EvidenceBuilder lab = new EvidenceBuilder(3);
    private final EvidenceBuilder.Node third = lab.node(3);

    private String text() {
        return LabDiagnosis.of(lab.build()).explain("lab");
    }

    /**
     * turtle1 is the leader that the others name. READ is a healthy node that has served a linearizable read. A COPY
     * runs as the member before it.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NO_RESPONSE READ READ                        | 3 are voting, so 1 may fail.
            NO_RESPONSE READ STOPPED                     | 2 are voting, so none may fail.
            STOPPED READ READ                            | 2 are voting, so none may fail.
            NO_RESPONSE NO_RESPONSE READ STOPPED STOPPED | 3 are voting, so none may fail.
            NO_RESPONSE NO_RESPONSE NO_RESPONSE          | from 3 more, so whether writes succeed is unknown.
            NO_RESPONSE READ_FAILED READ_FAILED          | from 3 more, so whether writes succeed is unknown.
            NO_LEADER COPY READ_FAILED                   | from 2 more, so whether writes succeed is unknown.
            STOPPED COPY NONE                            | from 1 more, so whether writes succeed is unknown.
            READ_FAILED STOPPED COPY                     | from 2 more, so whether writes succeed is unknown.
            NO_LEADER COPY NO_LEADER                     | 0 are voting: writes fail.
            NO_RESPONSE NO_LEADER NO_LEADER              | 0 are voting: writes fail.
            STOPPED READ_FAILED NO_LEADER                | 0 are voting: writes fail.
            READ_FAILED STOPPED PAUSED                   | since only 1 runs: writes fail.
            """)
    void theQuorumIsWhatTheReadsShow(String states, String sentence) {
        var evidence = evidenceOf(states);
        assertThat(evidence.status().describeQuorum().orElseThrow()).endsWith(sentence);
        assertThat(LabDiagnosis.of(evidence).findings().stream().anyMatch(it -> it.cause() == Cause.NO_QUORUM))
                .isEqualTo(sentence.endsWith("writes fail."));
    }

    @Test
    void tooFewVotersAreNotBlamedWhileACopyLeadsInPlaceOfItsOriginal() {
        lab.node(1).show(Symptom.NO_LEADER).closed = List.of("10.0.0.1:2380");
        lab.node(2).show(Symptom.COPY);
        third.show(Symptom.READ_FAILED);

        assertThat(text()).contains("open the port 10.0.0.1:2380").doesNotContain("too few other voters");
    }

    /** A COPY runs as the member before it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            READ READ READ               | 3   | 1
            READ READ STOPPED            | 3   | 0
            READ READ NO_LEADER          | 3   | 0
            READ STOPPED COPY            | 3   | 1
            READ STOPPED COPY            | 2   | 0
            READ STOPPED COPY            | 1 3 | 2
            READ NO_RESPONSE NO_RESPONSE | 2   | 1
            READ NO_RESPONSE NO_RESPONSE | 2 3 | 1
            """)
    void aVoteThatOnlyAReadProvesMayBeThatOfAnyRunningNode(String states, String stopping, int atRisk) {
        var status = evidenceOf(states).status();
        var members = Stream.of(stopping.split(" ", -1))
                .map(it -> status.members().get(Integer.parseInt(it) - 1))
                .toList();

        assertThat(status.countVotesAtRisk(members)).isEqualTo(atRisk);
    }

    private static Evidence evidenceOf(String states) {
        var names = states.split(" ", -1);
        var cluster = new EvidenceBuilder(names.length);
        for (int i = 0; i < names.length; i++) {
            boolean hasRead = names[i].equals("READ");
            cluster.node(i + 1).show(hasRead ? Symptom.NONE : Symptom.valueOf(names[i])).hasServedRead = hasRead;
        }
        return cluster.build();
    }

    @Test
    void anUnknownCauseQuotesTheLogOfARunningNode() {
        third.hang("surprise");
        assertThat(text()).contains("its log has 7 times: surprise. The cause is unknown");
    }

    @Test
    void onlyWhatWasTestedIsRuledOut() {
        lab.spoil("turtle3-peer", CertProblem.NONE);
        third.hang("surprise");
        assertThat(text()).contains("a port that is closed to labctl", "its certificates with their keys and CA file");
        third.hang("x509: certificate signed by unknown authority").arePortsTested = false;
        assertThat(text()).contains("ruled out").doesNotContain("a port", "its certificates");
    }

    @Test
    void aStopThatLabctlHasNotCausedIsToldApart() {
        third.show(Symptom.STOPPED);
        assertThat(text()).doesNotContain("SIGKILL");
        third.log = new NodeEvidence.Log(NodeLogProbe.LastRun.UNREAD, Optional.empty(), true);
        assertThat(text()).contains("labctl has not stopped it", "OOM killer");
        third.log =
                new NodeEvidence.Log(new NodeLogProbe.LastRun(Optional.empty(), true, false), Optional.empty(), true);
        assertThat(text()).doesNotContain("SIGKILL");
    }

    @Test
    void theAdviceNamesTheCopiesThatItDeletes() {
        third.damageWal(20);
        assertThat(text()).doesNotContain("deletes");
        lab.nodes.forEach(it -> it.displacesOldCopy = true);
        assertThat(text()).endsWith("That deletes the copy that was kept earlier on turtle3");
        lab.nodes.forEach(it -> it.damageWal(20));
        assertThat(text()).contains("like that of turtle2 and turtle3", "earlier on turtle1, turtle2, turtle3");
    }

    @Test
    void aDiskThatWasSlowIsLeftOutOfAnError() {
        third.fsyncTime = Duration.ofSeconds(1);
        assertThat(text()).isEqualTo("lab");
    }

    @Test
    void theKeysThatDifferAreListedWithEachValue() {
        var same = new KeyComparison.Value("x", 1, 2);
        var keys = new TreeMap<String, Map<String, KeyComparison.Value>>();
        keys.put("turtle1", Map.of("a", same, "b", same));
        keys.put("turtle2", Map.of("a", same, "b", same));
        assertThat(KeyComparison.describe(keys)).singleElement().asString().contains("only old revisions differ");
        keys.put("turtle2", Map.of("a", same, "b", new KeyComparison.Value("y", 2, 2), "c", same));
        assertThat(KeyComparison.describe(keys))
                .containsExactly(
                        "b is \"x\" (revision 2) on turtle1, \"y\" (revision 2) on turtle2",
                        "c is absent on turtle1, \"x\" (revision 2) on turtle2");
    }
}
