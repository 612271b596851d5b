package turtlelab.labctl.lab.status;

import java.util.Optional;
import turtlelab.common.base.InParallel;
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

        var found = InParallel.map(
                status.reports().stream().filter(NodeReport::isHealthy).toList(), this::checkNode);
        return status.with(found.stream().flatMap(Optional::stream).toList());
    }

    private Optional<NodeReport> checkNode(NodeReport report) {
        var node = report.node();
        long index = new EtcdLogReader(lab, node).findConsistentIndex().orElse(0L);
        if (index <= report.status().orElseThrow().commitIndex()) {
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
}
