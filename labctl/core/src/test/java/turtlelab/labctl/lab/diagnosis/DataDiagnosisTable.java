package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.lab.diagnosis.DiagnosisTable.Row;
import turtlelab.labctl.lab.status.Symptom;

/** The rows of {@link DiagnosisTable} in which members have lost, damaged or differing data. */
final class DataDiagnosisTable {
    private DataDiagnosisTable() {}

    static List<Row> replacements() {
        return List.of(
                new Row(
                        "a replacement that differs",
                        "3:data-diverged data-diverged",
                        "restart --from turtle1 (last-writes)",
                        it -> {
                            it.node(3).show(Symptom.DIVERGED).revision = 1;
                            it.divergedReplacement = Optional.of(it.node(3).spec);
                        }),
                new Row(
                        "replacements that differ and are the majority",
                        "3:data-diverged data-diverged",
                        "restart --from turtle3 (last-writes)",
                        it -> {
                            it.node(3).show(Symptom.DIVERGED).revision = 1000;
                            it.divergedReplacement = Optional.of(it.node(1).spec);
                        }));
    }

    static List<Row> data() {
        return List.of(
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

    static List<Row> quorumLoss() {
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
}
