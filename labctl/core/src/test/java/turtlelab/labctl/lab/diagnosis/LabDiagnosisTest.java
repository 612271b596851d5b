package turtlelab.labctl.lab.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.client.KeyHash;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.HashComparison;
import turtlelab.labctl.lab.status.Symptom;

/** Tests causes and plans as tables of evidence. */
class LabDiagnosisTest {
    static Stream<DiagnosisTable.Row> rows() {
        return DiagnosisTable.rows();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void theCausesAndThePlanFollowFromTheEvidence(DiagnosisTable.Row row) {
        var diagnosis = row.diagnose();

        assertThat(diagnosis.findings().stream()
                        .map(LabDiagnosisTest::abbreviate)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(row.causes());
        assertThat(diagnosis.plan().stream().map(LabDiagnosisTest::abbreviate).collect(Collectors.joining("; ")))
                .isEqualTo(row.plan());
    }

    private static String abbreviate(Finding finding) {
        return finding.node().map(it -> it.name().replace("turtle", "") + ":").orElse("")
                + finding.cause().id();
    }

    private static String abbreviate(RepairStep step) {
        var command = step.command().isEmpty() ? step.action().id() : String.join(" ", step.command());
        if (!step.choices().isEmpty()) {
            return step.choices().stream().map(LabDiagnosisTest::abbreviate).collect(Collectors.joining(" | "));
        }
        return step.loss() == RepairStep.Loss.NONE
                ? command
                : "%s (%s)".formatted(command, step.loss().id());
    }

    @Test
    void everyCauseHasARowHereAndOnThePageOfRepairs() throws IOException {
        var page = Files.readString(Path.of("../../docs/guide/repairs.md"));

        assertThat(rows().flatMap(it -> it.diagnose().findings().stream()).map(Finding::cause))
                .contains(Cause.values());
        assertThat(Cause.values()).allMatch(it -> page.contains("| `" + it.id() + "` |"));
    }

    @Test
    void anUnknownCauseSaysWhatWasRuledOut() {
        var lab = new EvidenceBuilder(3);
        lab.node(3).exit("surprise").database = new DatabaseState.Readable(20);

        assertThat(LabDiagnosis.of(lab.build()).explain(""))
                .contains("surprise. The cause is unknown; ruled out: an unreadable database, edits of its");
    }

    @Test
    void noCombinationOfSymptomsCostsIntactData() {
        var symptoms = List.copyOf(EnumSet.complementOf(EnumSet.of(
                Symptom.DIVERGED,
                Symptom.DISPUTED,
                Symptom.SHORT_LOG,
                Symptom.COPY,
                Symptom.OTHER_CLUSTER,
                Symptom.REMOVED)));
        for (int seed = 0; seed < 2000; seed++) {
            var random = new SplittableRandom(seed);
            var lab = new EvidenceBuilder(random.nextInt(1, 6));
            for (var node : lab.nodes) {
                if (node.show(symptoms.get(random.nextInt(symptoms.size()))).symptom == Symptom.EXITED) {
                    node.exit(random.nextBoolean() ? "surprise" : "input/output error");
                }
            }
            var evidence = lab.build();
            var diagnosis = LabDiagnosis.of(evidence);

            assertThat(diagnosis.plan())
                    .as("seed %d", seed)
                    .extracting(it -> it.action().id())
                    .doesNotContain("replace", "force-new-cluster", "restore", "begin-empty");
            assertThat(diagnosis.plan().isEmpty())
                    .as("seed %d", seed)
                    .isEqualTo(evidence.status().isHealthy());
            assertThat(evidence.status().reports())
                    .as("seed %d", seed)
                    .allMatch(it -> it.isHealthy()
                            || diagnosis.findings().stream().anyMatch(found -> found.concerns(it.node())));
        }
    }

    @ParameterizedTest
    @CsvSource({"NONE, 3", "FULL, 3", "CORRUPT_ALARM, 3", "READ_FAILED, 2", "NO_LEADER, 2"})
    void onlyAMemberThatCanTakePartInACommitIsVoting(Symptom symptom, int voting) {
        var lab = new EvidenceBuilder(3);
        lab.node(3).show(symptom);

        assertThat(lab.build().status().voters().voting()).isEqualTo(voting);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 0, NONE NONE NONE, true",
        "1, 2, 0, NONE NONE DIVERGED, false",
        "2, 2, 0, DIVERGED NONE NONE, false",
        "2, 3, 0, DISPUTED DISPUTED DISPUTED, false",
        "1, 2, 9, NONE NONE NONE, false"
    })
    void hashesSinceOneCompactionNameTheMinority(
            long second, long third, long compacted, String symptoms, boolean agree) {
        var lab = new EvidenceBuilder(3);
        var hashes = new HashComparison(Map.of(
                lab.node(1).spec,
                new KeyHash(1, 20, 0),
                lab.node(2).spec,
                new KeyHash(second, 20, 0),
                lab.node(3).spec,
                new KeyHash(third, 20, compacted)));

        var status = hashes.applyTo(lab.build().status());

        assertThat(status.reports()).extracting(it -> it.symptom().name()).containsExactly(symptoms.split(" "));
        assertThat(status.isHealthy()).isEqualTo(symptoms.equals("NONE NONE NONE"));
        assertThat(hashes.showsAgreement(status)).isEqualTo(agree);
    }

    @ParameterizedTest
    @CsvSource({"100, 100, 0", "98, 100, 0", "97, 100, 256", "995, 1000, 0"})
    void fsyncsAreSlowIfSeveralAndMoreThanOnePercentAre(int quick, int all, long millis) {
        var metrics = """
                %1$s_bucket{le="0.256"} %2$d
                %1$s_bucket{le="0.512"} %3$d
                %1$s_bucket{le="+Inf"} %3$d
                """.formatted(FsyncHistogram.METRIC, quick, all);

        assertThat(FsyncHistogram.findExceededBound(metrics)).hasMillis(millis);
    }

    @ParameterizedTest
    @CsvSource({"true, OK", "false, NOTE"})
    void hashesThatCouldNotBeComparedAreNotCalledEqual(boolean agree, Diagnostic.Level level) {
        var lab = new EvidenceBuilder(3);
        if (!agree) {
            lab.facts.remove(Fact.HASHES_AGREE);
        }

        assertThat(LabDiagnosis.of(lab.build()).checks())
                .extracting(Diagnostic::level)
                .containsExactly(level);
    }
}
