package turtlelab.labctl.lab.diagnosis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.NodeUrls;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.status.Symptom;

/** The causes and the plan that are expected for each kind of evidence. */
final class DiagnosisTable {
    private DiagnosisTable() {}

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
                        it -> it.node(3).exit("java.lang.OutOfMemoryError")));
    }

    private static List<Row> restores() {
        return List.of(
                new Row("a harmless restore", "", "", it -> it.restore(1, 2, 3)),
                new Row(
                        "a restore without a leader",
                        "1:machine-restored 2:machine-restored 3:machine-restored machine-restored no-quorum",
                        "start",
                        it -> it.restore(1, 2, 3).nodes.forEach(node -> node.show(Symptom.NO_LEADER))),
                new Row(
                        "a restored member that lacks entries",
                        "3:data-damaged machine-restored",
                        "start",
                        it -> it.restore(3).node(3).show(Symptom.SHORT_LOG)),
                new Row(
                        "a restore beside a wiped member",
                        "2:data-missing machine-restored",
                        "start turtle1 turtle3",
                        it -> it.restore(3).node(2).wipe()),
                new Row(
                        "a restore beside a halted machine",
                        "2:machine-lost machine-restored",
                        "up",
                        it -> it.restore(3).node(2).show(Symptom.MACHINE_LOST)));
    }

    private static List<Row> errors() {
        return List.of(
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
                    it.facts.add(Fact.RELAY_DOWN);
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
                new Row(
                        "a short log",
                        "3:data-damaged",
                        "replace turtle3",
                        it -> it.node(3).exit("tocommit(16)")),
                new Row(
                        "a copy that has ended its original",
                        "2:stopped 3:foreign-data",
                        "stop turtle3; restart turtle1 turtle2; replace turtle3 (unshared-keys)",
                        it -> {
                            it.node(2).exit("tocommit(16)");
                            it.node(3).show(Symptom.COPY);
                        }),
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
                    it.facts.remove(Fact.HASHES_AGREE);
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

    private static List<Row> combinations() {
        return List.of(
                new Row(
                        "a wiped node behind a firewall",
                        "3:data-missing 3:port-closed",
                        "repair-host",
                        it -> it.node(3).wipe().closed = List.of("host:2380")),
                new Row(
                        "a closed client port and a harmless edit",
                        "3:port-closed",
                        "repair-host; restart turtle3",
                        it -> it.node(3).show(Symptom.NO_RESPONSE).edit("ETCD_LOG_LEVEL", "debug").closed =
                                List.of("host:2379")),
                new Row("a new cluster beside the stopped majority", "2:stopped 3:stopped", "up", it -> {
                    it.node(2).show(Symptom.REMOVED);
                    it.node(3).show(Symptom.REMOVED);
                    it.facts.add(Fact.NEW_MINORITY);
                }),
                new Row(
                        "a minority beside an unstarted member",
                        "3:data-diverged member-unstarted",
                        "ctl member remove ff",
                        it -> {
                            it.node(3).show(Symptom.DIVERGED).revision = 21;
                            it.addMember("");
                        }),
                new Row(
                        "databases ahead of the log",
                        "1:data-damaged 2:data-damaged 3:data-damaged",
                        "restart --from turtle1 (last-writes)",
                        it -> it.nodes.forEach(node -> node.show(Symptom.SHORT_LOG))));
    }

    static Stream<Row> rows() {
        return Stream.of(
                        combinations(),
                        processes(),
                        restores(),
                        errors(),
                        interference(),
                        connections(),
                        settings(),
                        members(),
                        EvidenceDiagnosisTable.choices(),
                        EvidenceDiagnosisTable.alarms(),
                        EvidenceDiagnosisTable.wals(),
                        EvidenceDiagnosisTable.errors(),
                        DataDiagnosisTable.replacements(),
                        DataDiagnosisTable.data(),
                        DataDiagnosisTable.quorumLoss(),
                        noNodeStarts())
                .flatMap(List::stream);
    }
}
