package turtlelab.labctl.lab.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.client.KeyHash;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.NodeUrls;
import turtlelab.labctl.lab.status.HashComparison;
import turtlelab.labctl.lab.status.Symptom;

/** Tests causes and plans as tables of evidence. */
class LabDiagnosisTest {
    /** A change to a lab of three nodes, the causes as {@code NODE:CAUSE}, and the commands with their losses. */
    record Row(String name, String causes, String plan, Consumer<EvidenceBuilder> change) {
        LabDiagnosis diagnose() {
            var lab = new EvidenceBuilder(3);
            change.accept(lab);
            return LabDiagnosis.of(lab.build());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static List<Row> processes() {
        return List.of(
                new Row("a healthy lab", "", "", it -> it.node(3).edit("ETCD_LOG_LEVEL", "debug")),
                new Row("a stopped node", "3:stopped", "up", it -> it.node(3).show(Symptom.STOPPED)),
                new Row(
                        "a paused node",
                        "3:paused",
                        "resume turtle3",
                        it -> it.node(3).show(Symptom.PAUSED)),
                new Row(
                        "a lost machine",
                        "3:machine-lost",
                        "up",
                        it -> it.node(3).show(Symptom.MACHINE_LOST)),
                new Row("no settings", "3:unprovisioned", "up", it -> it.node(3).show(Symptom.UNPROVISIONED)),
                new Row(
                        "a taken address",
                        "3:address-taken",
                        "repair-host; up",
                        it -> it.node(3).show(Symptom.DISPLACED)),
                new Row(
                        "a lab that never ran",
                        "1:stopped 2:stopped 3:stopped",
                        "up",
                        it -> it.nodes.forEach(node -> node.wipe())),
                new Row(
                        "a full heap",
                        "3:out-of-memory",
                        "repair-host; up",
                        it -> it.node(3).exit("java.lang.OutOfMemoryError")),
                new Row(
                        "full disks",
                        "1:disk-full 2:disk-full 3:disk-full",
                        "repair-host; repair-host; repair-host; up",
                        it -> it.nodes.forEach(node -> node.exit("wal: no space left on device"))),
                new Row(
                        "a forbidden WAL",
                        "3:disk-error",
                        "repair-host; up",
                        it -> it.node(3).exit("failed to read WAL: permission denied")),
                new Row("a slow disk", "3:slow-disk", "", it -> it.node(3).fsyncTime = Duration.ofMillis(256)),
                new Row(
                        "an unknown error",
                        "3:unknown",
                        "logs turtle3; start turtle3",
                        it -> it.node(3).exit("surprise")),
                new Row(
                        "an unknown symptom",
                        "3:unknown",
                        "logs turtle3",
                        it -> it.node(3).show(Symptom.READ_FAILED)));
    }

    private static List<Row> interference() {
        return List.of(
                new Row("a fault", "3:fault fault", "fault heal --all", it -> {
                    it.node(3).show(Symptom.NO_LEADER);
                    it.conditions = new LabConditions(List.of("isolate"), true, false, false);
                }),
                new Row("slowed time", "3:slowed-time", "time normal", it -> {
                    it.node(3).show(Symptom.NO_LEADER);
                    it.conditions = new LabConditions(List.of(), false, true, false);
                }),
                new Row("an incident", "3:unknown", "", it -> {
                    it.node(3).show(Symptom.NO_LEADER);
                    it.conditions = new LabConditions(List.of(), false, false, true);
                }),
                new Row("a dead relay", "3:relay-down relay-down", "up", it -> {
                    it.node(3).show(Symptom.NO_LEADER).closed = List.of("host:2380");
                    it.isRelayDown = true;
                }));
    }

    private static List<Row> connections() {
        return List.of(
                new Row(
                        "a closed port",
                        "3:port-closed",
                        "repair-host",
                        it -> it.node(3).show(Symptom.READ_FAILED).closed = List.of("host:2380")),
                new Row(
                        "an expired certificate",
                        "3:certificate certificate",
                        "certs renew turtle3-peer",
                        it -> it.expire("turtle3-peer").node(3).show(Symptom.NO_RESPONSE)),
                new Row(
                        "a certificate before a replacement",
                        "3:data-missing certificate",
                        "certs renew turtle3-peer",
                        it -> it.expire("turtle3-peer").node(3).wipe()),
                new Row("a move", "", "", it -> it.node(3).move(true)),
                new Row(
                        "a moved node that fails",
                        "3:unknown",
                        "logs turtle3; start turtle3",
                        it -> it.node(3).move(true).exit("surprise")),
                new Row(
                        "a move without an update",
                        "3:peer-url",
                        "ctl member update 3 --peer-urls http://10.0.0.99:2380",
                        it -> it.node(3).move(false)),
                new Row(
                        "a wrong client URL",
                        "3:setting",
                        "config turtle3 --reset advertise-client-urls; restart turtle3",
                        it -> {
                            it.node(3).edit("ETCD_ADVERTISE_CLIENT_URLS", "http://localhost:2379");
                            it.node(3).listedUrls = new NodeUrls(
                                    "http://localhost:2379", it.node(3).urls.peer());
                        }));
    }

    private static List<Row> settings() {
        return List.of(
                new Row(
                        "a rejected setting",
                        "3:setting",
                        "config turtle3 --reset heartbeat-interval; up",
                        it -> it.node(3)
                                .edit("ETCD_HEARTBEAT_INTERVAL", "500")
                                .edit("ETCD_LOG_LEVEL", "debug")
                                .exit("failed to verify flags: --heartbeat-interval[500ms]")),
                new Row(
                        "moved data",
                        "3:stopped",
                        "up",
                        it -> it.node(3).show(Symptom.STOPPED).edit(NodeConf.DATA_DIR, "/new")),
                new Row(
                        "moved data that is damaged",
                        "3:data-damaged",
                        "replace turtle3",
                        it -> it.node(3).edit(NodeConf.DATA_DIR, "/new").damageWal(20)),
                new Row(
                        "data that was left behind",
                        "3:setting",
                        "config turtle3 --reset data-dir; up",
                        it -> it.node(3).wipe().edit(NodeConf.DATA_DIR, "/new").leftBehind =
                                Optional.of(new DatabaseState.Readable(20))),
                new Row(
                        "a lasting force-new-cluster",
                        "3:setting",
                        "config turtle3 --reset force-new-cluster; restart turtle3",
                        it -> it.node(3).edit("ETCD_FORCE_NEW_CLUSTER", "true")),
                new Row("an edit without a quorum", "1:stopped 2:stopped 3:no-quorum no-quorum", "up", it -> {
                    it.nodes.forEach(node -> node.show(Symptom.STOPPED));
                    it.node(3).show(Symptom.NO_LEADER).edit("ETCD_LOG_LEVEL", "debug");
                }));
    }

    private static List<Row> members() {
        return List.of(
                new Row("a learner", "3:learner", "add turtle3", it -> it.node(3).isLearner = true),
                new Row(
                        "a removed node",
                        "3:removed",
                        "replace turtle3 (unshared-keys)",
                        it -> it.node(3).show(Symptom.REMOVED)),
                new Row("a wrong name", "3:member-name", "restart turtle3", it -> it.node(3).listedName = "turtle2"),
                new Row("an unstarted member", "member-unstarted", "ctl member remove ff", it -> it.addMember("")),
                new Row("a dead member", "member-down", "ctl member remove ff", it -> it.addMember("other")),
                new Row(
                        "the next node",
                        "member-unstarted",
                        "add turtle4",
                        it -> it.next = Optional.of(new Evidence.NextNode("turtle4", it.addMember("")))),
                new Row(
                        "a full database",
                        "3:quota",
                        "ctl compaction 20 --physical (old-revisions); ctl defrag; ctl alarm disarm",
                        it -> it.node(3).show(Symptom.FULL)),
                new Row(
                        "an outdated alarm",
                        "3:corrupt-alarm",
                        "ctl alarm disarm",
                        it -> it.node(3).show(Symptom.CORRUPT_ALARM)),
                new Row("an alarm without hashes", "3:corrupt-alarm", "ctl endpoint hashkv", it -> {
                    it.node(3).show(Symptom.CORRUPT_ALARM);
                    it.hashesAgree = false;
                }));
    }

    private static List<Row> data() {
        return List.of(
                new Row(
                        "a replacement that differs",
                        "3:data-diverged data-diverged",
                        "restart --from turtle1 (last-writes)",
                        it -> {
                            it.node(3).show(Symptom.DIVERGED).revision = 1;
                            it.hasReplacementDiverged = true;
                        }),
                new Row(
                        "a wiped node",
                        "3:data-missing",
                        "replace turtle3",
                        it -> it.node(3).wipe()),
                new Row(
                        "a damaged WAL",
                        "3:data-damaged",
                        "replace turtle3",
                        it -> it.node(3).damageWal(20)),
                new Row(
                        "copied data",
                        "3:foreign-data",
                        "replace turtle3 (unshared-keys)",
                        it -> it.node(3).show(Symptom.COPY)),
                new Row(
                        "a damaged database",
                        "3:data-damaged",
                        "replace turtle3",
                        it -> it.node(3).exit("panic").database = new DatabaseState.Unreadable("bad page")),
                new Row(
                        "a minority that differs",
                        "1:corrupt-alarm 2:corrupt-alarm 3:data-diverged",
                        "replace turtle3 (unshared-keys)",
                        it -> {
                            it.nodes.forEach(node -> node.show(Symptom.CORRUPT_ALARM));
                            it.node(3).show(Symptom.DIVERGED);
                        }),
                new Row(
                        "a wiped node is not started",
                        "1:no-quorum 2:stopped 3:data-missing no-quorum",
                        "start turtle2",
                        it -> {
                            it.node(1).show(Symptom.NO_LEADER);
                            it.node(2).show(Symptom.STOPPED);
                            it.node(3).wipe();
                        }));
    }

    private static List<Row> quorumLoss() {
        return List.of(
                new Row(
                        "one survivor",
                        "1:no-quorum 2:data-missing 3:data-damaged no-quorum",
                        "ctl --endpoints turtle1 snapshot save before-recovery.db;"
                                + " stop; start turtle1 --force-new-cluster (unshared-keys)",
                        it -> {
                            it.node(1).show(Symptom.NO_LEADER);
                            it.node(2).wipe();
                            it.node(3).damageWal(20);
                        }),
                new Row(
                        "a survivor that lags",
                        "1:no-quorum 2:data-missing 3:data-damaged no-quorum",
                        "restart --from turtle3 (last-writes)",
                        it -> {
                            it.node(1).show(Symptom.NO_LEADER);
                            it.node(2).wipe();
                            it.node(3).damageWal(21);
                        }),
                new Row(
                        "two survivors",
                        "1:no-quorum 2:no-quorum 3:data-missing member-unstarted no-quorum",
                        "ctl --endpoints turtle2 snapshot save before-recovery.db;"
                                + " stop; start turtle2 --force-new-cluster (unshared-keys)",
                        it -> {
                            it.nodes.forEach(node -> node.show(Symptom.NO_LEADER));
                            it.node(2).revision = 21;
                            it.node(3).wipe();
                            it.addMember("");
                        }),
                new Row(
                        "a voter that may come back",
                        "1:no-quorum 2:data-missing 3:unknown no-quorum",
                        "logs turtle3; start turtle3",
                        it -> {
                            it.node(1).show(Symptom.NO_LEADER);
                            it.node(2).wipe();
                            it.node(3).exit("surprise");
                        }));
    }

    private static List<Row> noNodeStarts() {
        return List.of(
                new Row(
                        "all WALs damaged",
                        "1:data-damaged 2:data-damaged 3:data-damaged",
                        "restart --from turtle2 (last-writes)",
                        it -> {
                            it.nodes.forEach(node -> node.damageWal(20));
                            it.node(2).damageWal(21);
                        }),
                new Row(
                        "no readable database",
                        "1:data-damaged 2:data-damaged 3:data-damaged",
                        "restart --empty (all-keys)",
                        it -> it.nodes.forEach(
                                node -> node.exit("panic").database = new DatabaseState.Unreadable("bad page"))),
                new Row(
                        "unchecked databases",
                        "1:data-damaged 2:data-damaged 3:data-damaged",
                        "investigate",
                        it -> it.nodes.forEach(node -> node.exit("walpb: crc mismatch"))));
    }

    static Stream<Row> rows() {
        return Stream.of(
                        processes(),
                        interference(),
                        connections(),
                        settings(),
                        members(),
                        data(),
                        quorumLoss(),
                        noNodeStarts())
                .flatMap(List::stream);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void theCausesAndThePlanFollowFromTheEvidence(Row row) {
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
        return step.loss() == RepairStep.Loss.NONE
                ? command
                : "%s (%s)".formatted(command, step.loss().id());
    }

    @Test
    void everyCauseHasARowHereAndOnTheTroubleshootingPage() throws IOException {
        var page = Files.readString(Path.of("../docs/guide/troubleshooting.md"));

        assertThat(rows().flatMap(it -> it.diagnose().findings().stream()).map(Finding::cause))
                .contains(Cause.values());
        assertThat(Cause.values()).allMatch(it -> page.contains("| `" + it.id() + "` |"));
    }

    @Test
    void anUnknownCauseSaysWhatWasRuledOut() {
        var lab = new EvidenceBuilder(3);
        lab.node(3).exit("surprise").database = new DatabaseState.Readable(20);

        assertThat(LabDiagnosis.of(lab.build()).explain(""))
                .contains("surprise. The cause is unknown; ruled out: an unreadable database, edited settings");
    }

    @Test
    void noCombinationOfSymptomsCostsIntactData() {
        var symptoms = List.copyOf(EnumSet.complementOf(
                EnumSet.of(Symptom.DIVERGED, Symptom.DISPUTED, Symptom.COPY, Symptom.OTHER_CLUSTER, Symptom.REMOVED)));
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
}
