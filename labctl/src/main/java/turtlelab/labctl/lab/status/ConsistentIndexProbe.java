package turtlelab.labctl.lab.status;

import java.util.List;
import java.util.Optional;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.Json;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;

/**
 * A probe for an etcd whose cluster has lost the end of its log. Such a member starts and serves reads, but skips every
 * entry up to the consistent index of its database. From 3.5 on, etcd logs that index at its start. turtled refuses to
 * start instead.
 */
public record ConsistentIndexProbe(LiveLab lab) {

    /** Whether a node has more revisions than log entries. Apart from this loss, only a restore causes that. */
    static boolean isCalledFor(LabStatus status) {
        return status.leader()
                .flatMap(NodeReport::status)
                .filter(it -> it.revision() > it.commitIndex())
                .isPresent();
    }

    /** Marks the nodes that look healthy, but skip writes. */
    public LabStatus check(LabStatus status) throws InterruptedException {
        if (lab.spec().engine() != Engine.ETCD) {
            return status;
        }
        var found = InParallel.map(
                status.reports().stream().filter(NodeReport::isHealthy).toList(), this::checkNode);
        return status.with(found.stream().flatMap(Optional::stream).toList());
    }

    private Optional<NodeReport> checkNode(NodeReport report) {
        var node = report.node();
        long index = lab.lastLogLines(node, ExitErrors.LINES).reversed().stream()
                .filter(it -> it.contains("restore consistentIndex"))
                .findFirst()
                .map(it -> Json.read(it).path("index").asLong())
                .orElse(0L);
        if (index <= report.status().orElseThrow().commitIndex() || !logsItsStart(node)) {
            return Optional.empty();
        }
        // The commit index can lag after a start, but not after a linearizable read.
        var client = lab.client(node);
        return client.health()
                .toOptional()
                .flatMap(_ -> client.status().toOptional())
                .filter(it -> !it.isLearner() && it.commitIndex() < index)
                .map(it -> report.with(
                        Symptom.SHORT_LOG,
                        "%s: it has applied entry %d, but the log ends at %d"
                                .formatted(Symptom.SHORT_LOG.text(), index, it.commitIndex())));
    }

    /** Whether the line is from this run, and not from one on earlier data. */
    private boolean logsItsStart(NodeSpec node) {
        var conf = lab.conf(node);
        return lab.process(node).isPresent()
                && conf.get("ETCD_LOG_OUTPUTS").isEmpty()
                && List.of("info", "debug").contains(conf.get("ETCD_LOG_LEVEL").orElse("info"));
    }
}
