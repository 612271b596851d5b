package turtlelab.labctl.cli.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.Symptom;

/**
 * The nodes that do not run although no fault holds them, as after {@code labctl kill} or {@code labctl pause}.
 *
 * @param broken those that a plain start would not bring back
 */
public record IdleNodes(List<String> stopped, List<String> paused, List<String> broken) {

    /** Finds them. It sends no request if all nodes run. */
    public static IdleNodes find(LiveLab lab) throws InterruptedException {
        var faults = new FaultStore(lab.faultDaemon()).read().faults();
        var candidates = lab.spec().nodes().stream()
                .filter(node -> faults.stream().noneMatch(it -> it.nodes().contains(node.name())))
                .toList();
        var idle = new IdleNodes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        if (!InParallel.map(candidates, it -> isIdle(lab, it)).contains(true)) {
            return idle;
        }
        var probe = new ClusterProbe(lab);
        var status = probe.probeRoles();
        for (var node : candidates) {
            var report = status.report(node);
            if (report.symptom() == Symptom.PAUSED) {
                idle.paused.add(node.name());
            } else if (report.process().isEmpty()) {
                boolean canStart =
                        report.symptom() == Symptom.STOPPED && probe.probe(node).symptom() == Symptom.STOPPED;
                (canStart ? idle.stopped : idle.broken).add(node.name());
            }
        }
        return idle;
    }

    private static boolean isIdle(LiveLab lab, NodeSpec node) {
        try {
            return lab.process(node).map(NodeProcess::paused).orElse(true);
        } catch (MachineLostException _) {
            return true;
        }
    }

    /** A line for each kind, with the command that brings those nodes back. */
    public List<String> describe() {
        var rest = describe(broken, "down: `labctl status` says why");
        return Stream.of(describePaused(), describeStopped(), rest)
                .flatMap(Optional::stream)
                .toList();
    }

    public Optional<String> describePaused() {
        return describe(paused, "paused: run `labctl resume %s`".formatted(String.join(" ", paused)));
    }

    public Optional<String> describeStopped() {
        return describe(stopped, "stopped: run `labctl start %s`".formatted(String.join(" ", stopped)));
    }

    private static Optional<String> describe(List<String> names, String state) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s %s still %s.".formatted(String.join(", ", names), names.size() == 1 ? "is" : "are", state));
    }
}
