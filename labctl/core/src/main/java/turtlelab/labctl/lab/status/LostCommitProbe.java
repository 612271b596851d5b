package turtlelab.labctl.lab.status;

import java.util.ArrayList;
import java.util.List;
import turtlelab.common.text.LogPhrases;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeLog;

/**
 * A probe for a turtled that rejects the current leader, because that leader lacks an entry which it has committed.
 * This follows when a voter's disk goes back in time, as with the snapshot of a machine.
 */
public record LostCommitProbe(LiveLab lab) {

    private static final String REASON =
            "it has committed entries that the leader lacks, so a member has lost data, for example to a restored disk."
                    + " Writes that were acknowledged may now exist only here";

    /** Marks such nodes as diverged. */
    public LabStatus check(LabStatus status) {
        var leader = status.leader().flatMap(NodeReport::status);
        if (leader.isEmpty()) {
            return status;
        }
        var phrase = LogPhrases.lostCommit(
                Long.toHexString(leader.get().memberId()), leader.get().term());
        var found = new ArrayList<NodeReport>();
        for (var report : status.reports()) {
            if (report.isCutOff()
                    && new NodeLog(lab, report.node())
                            .findLast(NodeLogProbe.LINES).orElse(List.of()).stream()
                                    .anyMatch(it -> it.contains(phrase))) {
                found.add(report.with(Symptom.DIVERGED, REASON));
            }
        }
        return status.with(found);
    }
}
