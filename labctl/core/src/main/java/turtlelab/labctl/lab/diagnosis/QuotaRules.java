package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.Optional;
import turtlelab.common.host.UserShell;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.lab.status.Symptom;

/** The rules that compare a NOSPACE alarm with the sizes of the databases, and plan its end. */
record QuotaRules(Evidence evidence, NodeEvidence node) {
    private static final long DEFAULT_QUOTA = 2L << 30;

    /** The alarm blocks the whole cluster, and stays until it is disarmed, whatever has become of its cause. */
    Finding explainAlarm() {
        var alarm = Symptom.FULL.text();
        var size = node.usage().map(DatabaseUsage::describe).orElse("");
        if (evidence.doAllDatabases(DatabaseUsage::hasRoom)) {
            return Finding.of(Cause.STALE_ALARM, node.node(), alarm + ", although its database has only " + size);
        }
        String symptom;
        if (node.log().run().lacksHeap()) {
            symptom = alarm + ", since its heap is too small for its data";
        } else if (node.usage().isEmpty()) {
            symptom = alarm;
        } else {
            symptom = node.usage().get().hasRoom()
                    ? alarm + "; its own database has only " + size
                    : "the database is full: it has " + size;
        }
        return new SettingRules(evidence, node)
                .blame(lowerQuota(), symptom)
                .orElse(Finding.of(Cause.QUOTA, node.node(), symptom));
    }

    /** The edit of the quota, unless it has raised it. */
    private List<SettingEdit> lowerQuota() {
        return node.editsOf(List.of("ETCD_QUOTA_BACKEND_BYTES")).stream()
                .filter(it -> quotaOf(it.value()) < quotaOf(it.labValue()))
                .toList();
    }

    private static long quotaOf(Optional<String> value) {
        return value.filter(it -> it.matches("[1-9][0-9]{0,17}"))
                .map(Long::parseLong)
                .orElse(DEFAULT_QUOTA);
    }

    /** The steps for a full cluster. The history is dropped only if a defragmentation alone is not known to do. */
    static List<RepairStep> freeSpace(Evidence evidence, List<NodeSpec> full) {
        var defrag = RepairStep.run(RepairStep.Action.FREE_SPACE, "ctl", "defrag");
        if (evidence.doAllDatabases(DatabaseUsage::hasRoomOnceDefragmented)) {
            return List.of(defrag.withRemark("to release the unused space in the files"), disarm());
        }
        long revision = full.stream().mapToLong(evidence::revisionOf).max().orElseThrow();
        if (revision == 0) {
            return List.of(RepairStep.manual(
                    RepairStep.Action.INVESTIGATE,
                    "authentication is on: " + UserShell.current().export("ETCDCTL_USER", "root:PASSWORD")
                            + ", and ask again"));
        }
        return List.of(
                RepairStep.run(
                                RepairStep.Action.FREE_SPACE,
                                "ctl",
                                "compaction",
                                String.valueOf(revision),
                                "--physical")
                        .withLoss(RepairStep.Loss.OLD_REVISIONS),
                defrag,
                disarm().withRemark("(if it fills again at once, delete keys or raise quota-backend-bytes)"));
    }

    static RepairStep disarm() {
        return RepairStep.run(RepairStep.Action.DISARM_ALARM, "ctl", "alarm", "disarm");
    }
}
