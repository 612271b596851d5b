package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.CtrlC;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.render.Progress;

/**
 * An action that starts a survivor with {@code --force-new-cluster} and then removes the flag from its settings, since it would split the cluster at a later start.
 */
public record GoOnAlone(LiveLab lab, Progress progress, Duration limit) {
    private static final String FLAG = "ETCD_FORCE_NEW_CLUSTER";

    /**
 * Starts the single node and waits until it is healthy.
 * @throws LabFailure if several nodes are given, or a node of the lab is still running
 */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        if (nodes.size() != 1) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "--force-new-cluster is for one node: name the one with the newest data");
        }
        checkNoneRuns();
        var node = nodes.getFirst();
        var usual = lab.conf(node);
        var forced = new LinkedHashMap<>(usual.settings());
        forced.put(FLAG, "true");
        write(node, new NodeConf(forced));
        try (var _ = CtrlC.interruptsThisThread(() -> {})) {
            try {
                lab.launch(node);
                new AwaitHealthy(lab, progress, limit).of(nodes);
            } finally {
                write(node, usual);
            }
        }
    }

    private void checkNoneRuns() {
        var running =
                lab.lab().nodes().stream()
                        .filter(it -> lab.process(it).isPresent())
                        .map(NodeSpec::name)
                        .toList();
        if (!running.isEmpty()) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "a new cluster is forced only while no node runs: `labctl stop %s` first"
                            .formatted(String.join(" ", running)));
        }
    }

    private void write(NodeSpec node, NodeConf conf) {
        lab.driver().shell(node).write(lab.driver().place(node).conf(), conf.render());
    }
}
