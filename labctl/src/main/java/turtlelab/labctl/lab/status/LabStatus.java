package turtlelab.labctl.lab.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

/**
 * A snapshot of a lab's cluster, taken by {@link ClusterProbe}.
 *
 * @param split present if the nodes do not form one cluster
 */
public record LabStatus(List<NodeReport> reports, Optional<ClusterSplit> split) {

    public LabStatus {
        reports = List.copyOf(reports);
    }

    /** Whether the nodes form one cluster, all of whose members are healthy. */
    public boolean isHealthy() {
        return split.isEmpty() && !members().isEmpty() && members().stream().allMatch(NodeReport::isHealthy);
    }

    /** Whether every node is healthy on its own, in whatever cluster. */
    public boolean allHealthy() {
        return reports.stream().allMatch(NodeReport::isHealthy);
    }

    /** The nodes that are not known to be removed. */
    public List<NodeReport> members() {
        return reports.stream()
                .filter(report -> report.health() != NodeHealth.REMOVED)
                .toList();
    }

    /** The node that leads in the highest term; of separate clusters, that of the main one. */
    public Optional<NodeReport> leader() {
        return reports.stream()
                .filter(it -> it.isLeader() && !isOutside(it.node()))
                .max(Comparator.comparingLong(NodeReport::term));
    }

    /** Whether the node belongs to another cluster than the main one. */
    public boolean isOutside(NodeSpec node) {
        return split.filter(it -> it.outsiders().contains(node)).isPresent();
    }

    /** Throws a {@link LabException} with cause and repair if the nodes do not form one cluster. */
    public void requireOneCluster() {
        if (split.isPresent()) {
            throw LabException.unhealthy(split.get().toString());
        }
    }

    boolean isSettled() {
        return leader().isPresent() && reports.stream().noneMatch(it -> it.health() == NodeHealth.UNREACHABLE);
    }
}
