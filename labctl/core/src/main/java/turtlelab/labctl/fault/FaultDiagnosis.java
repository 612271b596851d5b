package turtlelab.labctl.fault;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.LabConditions;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.status.LabStatus;

/** The part of a diagnosis that knows the injected faults. They come first, since any of them may explain the rest. */
public record FaultDiagnosis(LiveLab lab, List<Fault> active) {
    /** What is said in place of a diagnosis while a lesson hides the causes. */
    public static final String LEFT_TO_PARTICIPANT =
            "This lesson leaves the cause and its repair to you. `labctl lesson hint` helps.";

    private static final Set<FaultKind> PARTITIONS = Set.of(FaultKind.ISOLATE, FaultKind.PARTITION, FaultKind.HALVES);

    public LabDiagnosis diagnose(LabStatus status) {
        if (lab.folder().hidesCauses()) {
            return LabDiagnosis.NONE;
        }
        // Healing replaces a node with damaged data, which takes a quorum.
        boolean canHeal = active.stream()
                .anyMatch(it ->
                        !it.hasHealError() && (it.kind().effect() != FaultKind.Effect.DAMAGE || leavesQuorum(status)));
        var conditions = new LabConditions(
                active.stream().map(it -> it.describe(FaultStore.now())).toList(),
                canHeal,
                lab.faultDaemon().pace() != ClockSpeed.FULL && lab.faultDaemon().isRunning(),
                new CommandLog(lab.folder(), "incident").isEnabled());
        return LabDiagnosis.of(lab, status, conditions);
    }

    private static boolean leavesQuorum(LabStatus status) {
        return status.members().stream()
                        .filter(it -> it.isVoter() && status.runs(it))
                        .count()
                >= status.voters().quorum();
    }

    /** Whether lasting faults divide the nodes into groups without any link, so that not all can become healthy. */
    public boolean dividesNodes() {
        var cut = active.stream()
                .filter(it -> PARTITIONS.contains(it.kind()) && it.until() == Fault.FOREVER)
                .flatMap(it -> it.links().stream())
                .collect(Collectors.toSet());
        var others =
                new ArrayList<>(lab.spec().nodes().stream().map(NodeSpec::name).toList());
        var reached = new ArrayDeque<>(List.of(others.removeFirst()));
        while (!reached.isEmpty()) {
            var from = reached.remove();
            var next = others.stream()
                    .filter(to -> !cut.contains(new RelayLink(from, to)) && !cut.contains(new RelayLink(to, from)))
                    .toList();
            others.removeAll(next);
            reached.addAll(next);
        }
        return !others.isEmpty();
    }
}
