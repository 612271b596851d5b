package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.cert.CertProblem;
import turtlelab.labctl.lab.diagnosis.DiagnosisTable.Row;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.status.NodeLogProbe;
import turtlelab.labctl.lab.status.Symptom;

/** The rows of {@link DiagnosisTable} in which further evidence decides, or in which there is too little of it. */
final class EvidenceDiagnosisTable {
    private EvidenceDiagnosisTable() {}

    static List<Row> choices() {
        return List.of(
                new Row(
                        "two members that differ",
                        "1:data-diverged 2:data-diverged 3:data-missing",
                        "restart --from turtle1 (unshared-keys) | restart --from turtle2 (unshared-keys)",
                        it -> {
                            it.node(1).show(Symptom.DISPUTED);
                            it.node(2).show(Symptom.DISPUTED).revision = 21;
                            it.node(3).wipe();
                        }),
                new Row(
                        "a volume that is not mounted",
                        "1:data-missing 2:data-missing 3:data-missing",
                        "repair-host | restart --empty (all-keys)",
                        it -> {
                            it.nodes.forEach(node -> node.wipe());
                            it.facts.add(Fact.HAS_RUN);
                        }),
                new Row("an interrupted restore", "restore-interrupted", "restart --from a.db", it -> {
                    it.nodes.forEach(node -> node.show(Symptom.STOPPED));
                    it.interruptedRestore = Optional.of(List.of("--from", "a.db"));
                }));
    }

    static List<Row> alarms() {
        var compaction = "ctl compaction 20 --physical (old-revisions); ctl defrag; ctl alarm disarm";
        return List.of(
                new Row(
                        "an alarm after the quota was raised",
                        "1:stale-alarm 2:stale-alarm 3:stale-alarm",
                        "ctl alarm disarm",
                        it -> it.nodes.forEach(node -> node.fill(4, 4, 1024))),
                new Row(
                        "an alarm after a compaction",
                        "1:quota 2:quota 3:quota",
                        "ctl defrag; ctl alarm disarm",
                        it -> it.nodes.forEach(node -> node.fill(4, 1, 4))),
                new Row(
                        "an alarm for a large request",
                        "1:quota 2:quota 3:quota",
                        compaction,
                        it -> it.nodes.forEach(node -> node.fill(3, 3, 4))),
                new Row("one full member", "1:quota 2:quota 3:quota", compaction, it -> {
                    it.nodes.forEach(node -> node.fill(4, 4, 1024));
                    it.node(3).fill(4, 4, 4);
                }),
                new Row("an alarm for the heap", "1:quota 2:quota 3:quota", compaction, it -> {
                    it.nodes.forEach(node -> node.fill(4, 4, 1024));
                    it.node(3).log = new NodeEvidence.Log(
                            new NodeLogProbe.LastRun(Optional.empty(), false, true), Optional.empty(), true);
                }));
    }

    static List<Row> wals() {
        return List.of(
                new Row(
                        "intact WALs beside a survivor",
                        "1:no-quorum 2:data-damaged 3:data-damaged no-quorum",
                        "start --from-wal turtle2 turtle3",
                        it -> {
                            it.node(1).show(Symptom.NO_LEADER);
                            it.node(2).loseDatabase(true);
                            it.node(3).loseDatabase(true);
                        }),
                new Row(
                        "one intact WAL",
                        "1:data-damaged 2:data-damaged 3:data-damaged",
                        "start --from-wal turtle2",
                        it -> {
                            it.nodes.forEach(node -> node.loseDatabase(false));
                            it.node(2).loseDatabase(true);
                        }),
                new Row(
                        "an intact WAL that nothing depends on",
                        "3:data-damaged",
                        "replace turtle3",
                        it -> it.node(3).loseDatabase(true)));
    }

    static List<Row> errors() {
        return List.of(
                new Row(
                        "files of another user",
                        "3:disk-error",
                        "repair-host; up",
                        it -> it.node(3).wipe().inaccessible = Optional.of("/data/member")),
                new Row(
                        "an address in use",
                        "3:address-taken",
                        "repair-host; up",
                        it -> it.node(3).exit("listen tcp 127.0.0.1:2381: bind: address already in use")),
                new Row(
                        "an older version",
                        "3:version",
                        "repair-host",
                        it -> it.node(3).exit("cluster cannot be downgraded (current version: 3.4.23)")),
                new Row(
                        "a key that does not fit",
                        "3:certificate certificate",
                        "certs renew turtle3-peer; up",
                        it -> it.spoil("turtle3-peer", CertProblem.other("wrong"))
                                .node(3)
                                .exit("tls: private key does not match public key")),
                new Row(
                        "the CA file of another lab",
                        "3:certificate certificate",
                        "certs renew turtle3-peer; restart turtle3",
                        it -> it.spoil("turtle3-peer", CertProblem.WRONG_CA_FILE)
                                .node(3)
                                .hang("x509: unknown authority")),
                new Row(
                        "too many open files",
                        "3:file-limit",
                        "repair-host; up",
                        it -> it.node(3).exit("open member/snap: too many open files")),
                new Row(
                        "a locked database",
                        "3:data-locked",
                        "repair-host",
                        it -> it.node(3).hang("db file is flocked by another process, or taking too long")));
    }
}
