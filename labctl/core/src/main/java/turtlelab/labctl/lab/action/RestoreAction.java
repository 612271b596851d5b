package turtlelab.labctl.lab.action;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that restores a snapshot into the data dirs of a new lab, which {@link UpAction} then
 * starts. It restores all nodes or none: a node that started empty among restored ones would never
 * notice.
 */
public final class RestoreAction {
    private final LiveLab lab;
    private final ProgressReporter progress;
    private final List<NodeSpec> nodes;

    public RestoreAction(LiveLab lab, ProgressReporter progress) {
        this.lab = lab;
        this.progress = progress;
        this.nodes = lab.spec().nodes();
    }

    /**
     * Makes a data dir for each node.
     *
     * @throws LabException when the lab has data already, or the file is refused
     */
    public void from(Path file, long bumpedRevisions) throws InterruptedException {
        checkNew();
        new LabPreflight(lab).check(nodes);
        lab.prepare(progress::note);
        var snapshot = new SnapshotTool(lab, file, bumpedRevisions);
        snapshot.check().forEach(progress::note);
        var staging = lab.folder().path().resolve("restoring");
        FileTree.remove(staging);
        try {
            stage(snapshot, BootstrapConfig.newCluster(lab.spec(), lab.driver()).cluster(), staging);
            if (lab.driver() instanceof MachineDriver machines) {
                new ProvisionAction(lab, progress).run();
                new DataUploader(lab, machines, nodes, progress).upload(staging);
            } else {
                nodes.forEach(node -> NodeData.of(lab, node).moveIn(staging.resolve(node.name())));
            }
        } finally {
            FileTree.remove(staging);
            lab.folder().removeIfEmpty();
        }
    }

    /** Whether a lab on this driver can begin with a snapshot. */
    public static boolean isPossibleOn(Driver driver) {
        return driver instanceof MachineDriver || !driver.hasInstalledDaemon();
    }

    private void checkNew() {
        if (!isPossibleOn(lab.driver())) {
            throw LabException.invalid("--from is not possible on the driver %s; use local, netns or vagrant"
                    .formatted(lab.driver().name()));
        }
        if (lab.driver() instanceof MachineDriver) {
            return; // machines may exist before their first start; DataUploader checks them
        }
        if (lab.folder().isRecorded()) {
            throw refused("a lab exists here: `labctl restart --from FILE` restores into it, or take another --seat");
        }
        for (var node : nodes) {
            if (Files.exists(data(node))) {
                throw refused(data(node) + " exists: move it away");
            }
        }
    }

    /** Restores the data directory of each member of this initial cluster, into a folder with its name. */
    void stage(SnapshotTool snapshot, String cluster, Path staging) throws InterruptedException {
        InParallel.forEach(nodes, node -> restore(snapshot, cluster, node, staging));
    }

    private void restore(SnapshotTool snapshot, String cluster, NodeSpec node, Path staging) {
        progress.stage(node.name(), "restoring");
        snapshot.restore(List.of(
                "--name=" + node.name(),
                "--data-dir=" + staging.resolve(node.name()),
                "--initial-cluster=" + cluster,
                "--initial-cluster-token=" + lab.spec().token(),
                "--initial-advertise-peer-urls=" + lab.urls(node).peer()));
    }

    private Path data(NodeSpec node) {
        return lab.driver().location(node).data().onHost();
    }

    static LabException refused(String why) {
        return LabException.refused("--from creates a new lab, and " + why);
    }
}
