package turtlelab.labctl.lab.action;

import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.render.ProgressReporter;

/** The steps that make a stopped node ready to become a new member. Each says what it has changed. */
record NodeReset(LiveLab lab, ProgressReporter progress) {

    /**
     * Undoes the edits of its settings, any of which could keep it from starting. A node that was moved stays there.
     */
    void resetSettings(NodeSpec node) {
        var settings = lab.settings(node);
        if (settings.read().isEmpty()) {
            return;
        }
        var edits = new ArrayList<>(settings.readEdits());
        edits.removeAll(settings.readMoves());
        edits.forEach(it -> progress.note("%s gets the lab's value again: %s".formatted(node.name(), it.describe())));
        settings.reset(edits);
        settings.recordLaunch();
    }

    /** Says which earlier copies {@link #setDataAside} would delete. A command calls it before it changes anything. */
    void warnOfDeletedCopies(List<NodeSpec> nodes) {
        for (var node : nodes) {
            try {
                var data = NodeData.of(lab, node);
                if (data.wouldDisplaceOldCopy()) {
                    progress.note("warning: this deletes the earlier copy in %s, since %s keeps only its latest"
                            .formatted(data.oldCopy(), node.name()));
                }
            } catch (MachineLostException _) { // Its copy is gone with it.
            }
        }
    }

    /** The same for a replacement, in which a learner keeps its copy. */
    void warnOfDeletedCopies(List<NodeSpec> nodes, LabStatus status) {
        warnOfDeletedCopies(nodes.stream()
                .filter(it -> status.member(it).map(MemberReport::isVoter).orElse(true))
                .toList());
    }

    void setDataAside(NodeSpec node) {
        var data = NodeData.of(lab, node);
        boolean hadData = data.setAside();
        progress.stage(node.name(), "wiped");
        if (hadData) {
            progress.note("%s keeps its old data in %s".formatted(node.name(), data.oldCopy()));
        }
    }

    /** Sets the data of a learner aside only if that displaces no copy, such as that of an interrupted replacement. */
    void clearLearner(NodeSpec node) {
        var data = NodeData.of(lab, node);
        if (data.hasOldCopy()) {
            data.delete();
        }
        setDataAside(node);
    }
}
