package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that starts a survivor with {@code --force-new-cluster} and then removes the flag from
 * its settings, since it would split the cluster at a later start.
 */
public record ForceNewCluster(LiveLab lab, ProgressReporter progress, Duration timeout) {
    private static final String FLAG = "ETCD_FORCE_NEW_CLUSTER";

    /**
     * Starts the single node and waits until it is healthy.
     *
     * @throws LabException if several nodes are given, or a node of the lab is still running
     */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        if (nodes.size() != 1) {
            throw LabException.invalid("--force-new-cluster is for one node: name the one with the newest data");
        }
        checkNoneRuns();
        var node = nodes.getFirst();

        new LabPreflight(lab).checkIdle(nodes);
        progress.note("all other members are removed from the cluster, and keys that %s lacks are lost"
                .formatted(node.name()));
        new OneTimeSetting(FLAG, "true").start(lab, node, new HealthWaiter(lab, progress, timeout));
    }

    private void checkNoneRuns() {
        var running = lab.spec().nodes().stream()
                .filter(it -> EndpointOwner.of(lab, it).process().isPresent())
                .map(NodeSpec::name)
                .toList();
        if (!running.isEmpty()) {
            throw LabException.refused("a new cluster is forced only while no node runs: `labctl stop %s` first"
                    .formatted(String.join(" ", running)));
        }
    }
}
