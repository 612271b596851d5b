package turtlelab.labctl.lab.action;

import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.diagnosis.EtcdWalReader;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that prepares stopped etcd nodes to build their databases again from their WALs. etcd does that at its next
 * start if it finds neither a database nor a snapshot.
 */
public record WalReplayAction(LiveLab lab, ProgressReporter progress) {
    /** Changes nothing unless the WAL of each node has its whole history. */
    public void run(List<NodeSpec> nodes) {
        if (lab.spec().engine() != Engine.ETCD) {
            throw LabException.refused("--from-wal is for etcd: for turtled, `labctl status` names the repair");
        }
        for (var node : nodes) {
            if (EndpointOwner.of(lab, node).process().isPresent()) {
                throw LabException.refused("--from-wal: %s is running: stop it first".formatted(node.name()));
            }
            var gap = EtcdWalReader.findGap(NodeData.of(lab, node));
            if (gap.isPresent()) {
                throw LabException.refused("--from-wal: the WAL of %s is not enough, since %s: see `labctl status`"
                        .formatted(node.name(), gap.get()));
            }
        }
        for (var node : nodes) {
            NodeData.of(lab, node)
                    .setSnapshotsAside()
                    .ifPresent(it -> progress.note("%s keeps its old database in %s".formatted(node.name(), it)));
        }
    }
}
