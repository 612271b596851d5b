package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.EtcdFeature;

/**
 * The preparation of a restart of etcd that may change its version: the checks before any node stops, and turning v2
 * off on the way to 3.6.
 *
 * @param force whether a change that etcd cannot take is only warned of
 */
record UpgradeAction(LiveLab lab, ProgressReporter progress, Duration timeout, boolean force) {
    private static final String NOTHING_STOPPED = "Nothing was stopped";

    /**
     * Makes the cluster ready for the restart of these nodes.
     *
     * @param change gives the lab its new programs and settings
     * @throws LabException if the nodes could not run afterwards
     */
    void prepare(List<NodeSpec> nodes, UnaryOperator<LabSpec> change) throws InterruptedException {
        if (lab.spec().engine() != Engine.ETCD) {
            return;
        }
        var planned = lab.withSpec(change.apply(lab.spec()));
        var before = hasPrograms() ? lab : planned;
        boolean hadV2 = before.engine().has(EtcdFeature.V2_API);
        boolean hasV2 = planned.engine().has(EtcdFeature.V2_API);
        // After a downgrade v2 stays off, or only the node that came last would serve it.
        var base = hadV2 == hasV2 ? lab.spec() : V2Migration.withoutV2(lab.spec());
        var after = lab.withSpec(change.apply(base)).engine();
        for (var program :
                nodes.stream().flatMap(it -> after.etcd(it).stream()).distinct().toList()) {
            refuse(new ClusterVersion(before, progress).findObstacle(program), NOTHING_STOPPED);
        }
        after.versionWarnings().forEach(progress::note);
        InParallel.forEach(nodes, node -> after.install(node, progress));
        after.checkChange(lab.spec(), nodes);
        if (!hadV2 && nodes.stream().anyMatch(after::servesV2)) {
            throw LabException.refused("etcd 3.6 panics on a v2 request: finish the downgrade, and set enable-v2 then");
        }
        if (!hasV2 && lab.spec().nodes().stream().anyMatch(lab::hasWal)) {
            var migration = new V2Migration(before, progress, timeout);
            if (before.engine().mayHaveV2Requests() && new ClusterVersion(before, progress).has(EtcdFeature.V2_API)) {
                disableV2(migration, nodes);
            } else if (before.engine().has(EtcdFeature.V2_LOG_ENTRIES) && !after.has(EtcdFeature.V2_LOG_ENTRIES)) {
                coverOldEntries(migration, nodes);
            }
        }
        if (!base.equals(lab.spec())) {
            lab.reconfigure(base);
        }
    }

    /** A program that was deleted can still be replaced by another. */
    private boolean hasPrograms() {
        try {
            return !lab.engine().programs().isEmpty();
        } catch (LabException _) {
            return false;
        }
    }

    private void disableV2(V2Migration migration, List<NodeSpec> upgraded) throws InterruptedException {
        refuse(migration.findObstacle(), NOTHING_STOPPED);
        if (force && !migration.canRun()) {
            return;
        }
        var obstacle = migration.disableV2(orderMembers());
        endFrequentSnapshots(obstacle.isEmpty() || force ? upgraded : List.of());
        refuse(obstacle, "No node was upgraded");
    }

    private void coverOldEntries(V2Migration migration, List<NodeSpec> upgraded) throws InterruptedException {
        if (!new ClusterProbe(lab).examine().isHealthy()) {
            refuse(
                    Optional.of("the upgrade to etcd 3.7 needs all members healthy: see `labctl status`"),
                    NOTHING_STOPPED);
            return;
        }
        progress.note("etcd 3.7 cannot read log entries of 3.5: first restarting each member to take a Raft snapshot");
        migration.takeSnapshots(orderMembers());
        endFrequentSnapshots(upgraded);
    }

    /** Restarts the members, except those that are about to restart anyway. */
    private void endFrequentSnapshots(List<NodeSpec> upgraded) throws InterruptedException {
        for (var node : orderMembers()) {
            if (!upgraded.contains(node)) {
                new StopAction(lab, progress, timeout).run(List.of(node));
                new StartAction(lab, progress, timeout).run(List.of(node));
            }
        }
    }

    private List<NodeSpec> orderMembers() throws InterruptedException {
        return order(new ClusterProbe(lab)
                .probeRoles().memberNodes().stream().map(NodeReport::node).toList());
    }

    private void refuse(Optional<String> obstacle, String state) {
        if (obstacle.isPresent() && !force) {
            throw LabException.refused("%s. %s; --force tries it anyway".formatted(obstacle.get(), state));
        }
        obstacle.ifPresent(it -> progress.note("warning: " + it));
    }

    /** The order of a rolling restart: nodes that are down first, so that the quorum holds, and the leader last. */
    List<NodeSpec> order(List<NodeSpec> nodes) throws InterruptedException {
        return new ClusterProbe(lab)
                .probeRoles().reports().stream()
                        .filter(it -> nodes.contains(it.node()))
                        .sorted(Comparator.comparing(NodeReport::knowsALeader).thenComparing(NodeReport::isLeader))
                        .map(NodeReport::node)
                        .toList();
    }
}
