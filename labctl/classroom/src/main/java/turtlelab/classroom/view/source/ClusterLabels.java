package turtlelab.classroom.view.source;

import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.client.NodeStatus;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.ClusterSplit;

/** The names that tell separate clusters apart in the view, even if they share an ID. */
final class ClusterLabels {

    private final Consumer<LabEvent> listener;
    private volatile Optional<ClusterSplit> split = Optional.empty();

    ClusterLabels(Consumer<LabEvent> listener) {
        this.listener = listener;
    }

    /** Probes the cluster if it may be split or has been, and announces a new cause. Returns whether it changed. */
    boolean update(LiveLab lab, boolean isSuspect) throws InterruptedException {
        if (!isSuspect && split.isEmpty()) {
            return false;
        }
        var before = split.map(ClusterSplit::cause);
        var now = new ClusterProbe(lab).probeRoles().split();
        split = now;
        boolean hasChanged = !before.equals(now.map(ClusterSplit::cause));
        if (now.isPresent() && hasChanged) {
            listener.accept(new LabEvent.Moment(
                    LabEvent.Topic.NOTE, Optional.empty(), now.get().cause() + "; `labctl status` names the repair"));
        }
        return hasChanged;
    }

    /**
     * The cluster ID, and for a second cluster with it that one's first node; empty without an ID.
     */
    Optional<LabEvent.Cluster> label(String name, NodeStatus status) {
        if (status.clusterId() == 0) {
            return Optional.empty();
        }
        var id = Long.toHexString(status.clusterId());
        var twin = split.filter(ClusterSplit::sharesClusterId).stream()
                .flatMap(it -> it.clusters().stream().skip(1))
                .filter(it -> it.stream().anyMatch(node -> node.name().equals(name)))
                .findFirst();
        return Optional.of(new LabEvent.Cluster(
                name, twin.map(it -> id + "/" + it.getFirst().name()).orElse(id)));
    }
}
