package turtlelab.labctl.lab.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;

/** The result of probing several nodes concurrently. */
public record LabStatus(List<NodeReport> reports) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(5);

    public LabStatus {
        reports = List.copyOf(reports);
    }

    /** Probes all nodes of the lab. */
    public static LabStatus probe(LiveLab lab) throws InterruptedException {
        return probe(lab, lab.lab().nodes());
    }

    /** Probes these nodes. */
    public static LabStatus probe(LiveLab lab, List<NodeSpec> nodes) throws InterruptedException {
        return new LabStatus(InParallel.map(nodes, node -> NodeReport.of(lab, node)))
                .withRemoved(lab);
    }

    /** Marks unhealthy nodes that are no longer members. */
    private LabStatus withRemoved(LiveLab lab) {
        var healthy = reports.stream().filter(NodeReport::isHealthy).findFirst();
        // With several healthy clusters, a node that one does not list may belong to another.
        var serving = new LabStatus(reports.stream().filter(NodeReport::isHealthy).toList());
        if (allHealthy() || healthy.isEmpty() || serving.clusterIdMismatch().isPresent()) {
            return this;
        }
        return LabMembership.fetch(lab, healthy.get().node())
                .map(
                        known ->
                                new LabStatus(
                                        reports.stream()
                                                .map(it -> it.withMembership(known))
                                                .toList()))
                .orElse(this);
    }

    /** Probes repeatedly for a few seconds, to allow for an election or a busy machine. */
    public static LabStatus settled(LiveLab lab) throws InterruptedException {
        return settled(lab, SETTLE_TIMEOUT);
    }

    /** Probes until a node reports that it leads and all running nodes have responded. */
    public static LabStatus settled(LiveLab lab, Duration timeout) throws InterruptedException {
        var deadline = Deadline.in(timeout, lab.time());
        var current = probe(lab);
        while (!current.isSettled() && !deadline.isOver()) {
            lab.time().pause(POLL_INTERVAL);
            current = probe(lab);
        }
        return current;
    }

    /**
     * Queries only health, which is cheapest for starting nodes; checks the processes of those that
     * do not respond.
     */
    public static LabStatus probeHealth(LiveLab lab, List<NodeSpec> nodes)
            throws InterruptedException {
        return new LabStatus(InParallel.map(nodes, node -> NodeReport.ofHealth(lab, node)));
    }

    /** The same reports, with every node's process checked. */
    public LabStatus withDaemons(LiveLab lab) throws InterruptedException {
        return new LabStatus(InParallel.map(reports, report -> report.withDaemon(lab)));
    }

    private boolean isSettled() {
        return leader().isPresent()
                && reports.stream().noneMatch(it -> it.health() == NodeHealth.UNREACHABLE);
    }

    public boolean allHealthy() {
        return reports.stream().allMatch(NodeReport::isHealthy);
    }

    /** Whether all members are healthy; removed nodes are ignored. */
    public boolean allMembersHealthy() {
        return !members().isEmpty() && members().stream().allMatch(NodeReport::isHealthy);
    }

    /** A phrase that names each cluster's nodes, if they report more than one cluster ID. */
    public Optional<String> clusterIdMismatch() {
        var clusters = new LinkedHashMap<Long, List<String>>();
        for (var report : reports) {
            long id = report.status().map(NodeStatus::clusterId).orElse(0L);
            if (id != 0) {
                clusters.computeIfAbsent(id, _ -> new ArrayList<>()).add(report.node().name());
            }
        }
        var parts = new ArrayList<String>();
        clusters.forEach(
                (id, names) -> parts.add("%x on %s".formatted(id, String.join(", ", names))));
        return parts.size() < 2
                ? Optional.empty()
                : Optional.of(
                        "%d cluster IDs, so these are separate clusters: %s"
                                .formatted(parts.size(), String.join("; ", parts)));
    }

    /** The nodes that are not known to be removed. */
    public List<NodeReport> members() {
        return reports.stream().filter(report -> report.health() != NodeHealth.REMOVED).toList();
    }

    /** The node that leads in the highest term, if one leads. */
    public Optional<NodeReport> leader() {
        return reports.stream()
                .filter(NodeReport::isLeader)
                .max((a, b) -> Long.compare(term(a), term(b)));
    }

    private static long term(NodeReport report) {
        return report.status().map(status -> status.term()).orElse(0L);
    }
}
