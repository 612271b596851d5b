package turtlelab.labctl.lab.action;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.RecoveryRecord;
import turtlelab.labctl.lab.RecoverySource;
import turtlelab.labctl.lab.diagnosis.ClusterRecord;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that prepares the nodes of an existing lab for a new cluster, which {@link StartAction} then starts. The
 * lab keeps its nodes, programs, settings and certificates. No data is moved before the new data of all nodes is ready.
 */
public record RecoverAction(LiveLab lab, ProgressReporter progress, Duration timeout) {

    /** Throws a {@link LabException} after an interruption, since a node without its new data would start empty. */
    static void requireFinished(LiveLab lab) {
        if (new RecoveryRecord(lab.folder()).isUnfinished()) {
            throw LabException.refused("a restore was interrupted: repeat `labctl restart` with its --from or --empty");
        }
    }

    public void run(RecoverySource source) throws InterruptedException {
        var nodes = lab.spec().nodes();
        lab.faultDaemon().requireFullSpeed("the new cluster would not start in time");
        new RejoinCheck(lab).checkNodes(nodes);
        if (!record().isInstalling()) {
            new NodeReset(lab, progress).warnOfDeletedCopies(nodes);
        }
        var staging = lab.folder().path().resolve("restoring.d");
        FileTree.remove(staging);
        try {
            var snapshot = open(source, Files.createDirectories(staging));
            var reset = new NodeReset(lab, progress);
            stop(nodes);
            nodes.forEach(reset::resetSettings);
            var cluster = nodes.stream()
                    .map(it -> it.name() + "=" + lab.urls(it).peer())
                    .collect(Collectors.joining(","));
            var restore = new RestoreAction(lab, progress);
            if (snapshot.isPresent()) {
                restore.stage(snapshot.get(), cluster, staging);
            }
            record().recordSource(source);
            clearData(nodes);
            for (var node : nodes) {
                lab.settings(node)
                        .provision(
                                new BootstrapConfig(cluster, "new", Map.of()),
                                lab.settings(node).readMoves());
            }
            if (snapshot.isPresent()) {
                install(nodes, staging);
            }
            new ClusterRecord(lab).forget();
            record().recordDone();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            FileTree.remove(staging);
        }
    }

    /** What an interrupted attempt has installed must not displace the old data. */
    private void clearData(List<NodeSpec> nodes) {
        if (record().isInstalling()) {
            nodes.forEach(it -> NodeData.of(lab, it).delete());
            return;
        }
        record().recordSettingAside();
        nodes.forEach(new NodeReset(lab, progress)::setDataAside);
        record().recordInstalling();
    }

    private RecoveryRecord record() {
        return new RecoveryRecord(lab.folder());
    }

    private Optional<SnapshotTool> open(RecoverySource source, Path staging) throws InterruptedException, IOException {
        Optional<Path> file = switch (source) {
            case RecoverySource.Empty _ -> Optional.empty();
            case RecoverySource.Snapshot(var path) -> Optional.of(path);
            case RecoverySource.Database(var node) -> Optional.of(copyDatabase(node, staging));
        };
        var snapshot = file.map(it -> new SnapshotTool(lab, it, 0));
        // The warnings about a database are those of any file without a checksum or a WAL.
        var warnings = snapshot.map(SnapshotTool::check).orElse(List.of());
        if (source instanceof RecoverySource.Snapshot) {
            warnings.forEach(progress::note);
        }
        return snapshot;
    }

    /** After an interruption, the database is among the old data. */
    private Path copyDatabase(NodeSpec node, Path staging) throws InterruptedException, IOException {
        var current = NodeData.of(lab, node);
        var data = current.hasDatabase() && !record().isInstalling() ? current : current.in(current.oldCopy());
        if (!data.hasDatabase()) {
            throw LabException.invalid("--from: %s has no database at %s: name another node, or a snapshot"
                    .formatted(node.name(), current.database()));
        }
        stop(lab.spec().nodes());
        progress.note(
                "restoring from a copy of %s; writes that are only in a WAL are left out".formatted(data.database()));
        return data.copyDatabase(Files.createDirectory(staging.resolve("source.d")));
    }

    private void stop(List<NodeSpec> nodes) throws InterruptedException {
        new StopAction(lab, progress, timeout)
                .runOrKill(
                        nodes.stream().filter(it -> lab.process(it).isPresent()).toList());
    }

    private void install(List<NodeSpec> nodes, Path staging) throws InterruptedException {
        if (lab.driver() instanceof MachineDriver machines) {
            new DataUploader(lab, machines, nodes, progress).upload(staging);
        } else {
            nodes.forEach(it -> NodeData.of(lab, it).moveIn(staging.resolve(it.name())));
        }
        nodes.forEach(it -> NodeData.of(lab, it).moveWalToItsDirectory());
    }
}
