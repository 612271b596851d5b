package turtlelab.labctl.lab.diagnosis;

import turtlelab.common.client.RemoteMember;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeHealth;

/**
 * The record of a member whose keys differed right after it had replayed the cluster's log. That log then lacks writes
 * which the other members' databases have, so another replacement would end the same way.
 */
public record ReplacementRecord(LabFolder folder) {
    private static final String NAME = "diverged-replacement";

    public void recordDiverged(RemoteMember member) {
        folder.save(NAME, member.hex());
    }

    /** Whether that member is still there, and still differs. */
    boolean hasDiverged(LabStatus status) {
        var id = folder.saved(NAME).orElse("");
        return status.members().stream()
                .anyMatch(it ->
                        it.health() == NodeHealth.CORRUPT && it.member().hex().equals(id));
    }
}
