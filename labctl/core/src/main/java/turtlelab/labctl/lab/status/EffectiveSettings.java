package turtlelab.labctl.lab.status;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeConf;

/**
 * The flags that nodes run with. Machines are asked, because people edit their files there.
 *
 * @param byNode flags and values by node name; a machine that does not respond is left out
 */
public record EffectiveSettings(Map<String, Map<String, String>> byNode) {

    /** The settings of the probed nodes. */
    public static EffectiveSettings of(LiveLab lab, LabStatus status) {
        var byNode = new LinkedHashMap<String, Map<String, String>>();
        for (var report : status.reports()) {
            flags(lab, report).ifPresent(it -> byNode.put(report.node().name(), it));
        }
        return new EffectiveSettings(byNode);
    }

    private static Optional<Map<String, String>> flags(LiveLab lab, NodeReport report) {
        var node = report.node();
        var settings = lab.spec().settings();
        if (!(lab.driver() instanceof MachineDriver machines)) {
            return Optional.of(settings.of(node.name()).written());
        }
        if (report.health() == NodeHealth.UNREACHABLE && report.process().isEmpty()) {
            return Optional.empty();
        }
        try {
            var conf = NodeConf.parse(machines.unit().effectiveSettings(machines.shell(node)));
            return Optional.of(settings.flagsIn(conf.settings(), node.name()));
        } catch (MachineLostException _) {
            return Optional.empty();
        }
    }

    /** As {@code --set} takes them: once where all nodes agree, else with the node's name. */
    @Override
    public String toString() {
        var assignments = new LinkedHashSet<String>();
        for (var node : byNode.entrySet()) {
            for (var flag : node.getValue().entrySet()) {
                boolean isCommon =
                        byNode.values().stream().allMatch(it -> flag.getValue().equals(it.get(flag.getKey())));
                assignments.add((isCommon ? "" : node.getKey() + ":") + flag.getKey() + "=" + flag.getValue());
            }
        }
        return String.join(" ", assignments);
    }
}
