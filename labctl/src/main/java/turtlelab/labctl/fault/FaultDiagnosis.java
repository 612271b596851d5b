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
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.LabDiagnosis;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;

/** The part of a diagnosis that knows the injected faults. They come first, since any of them may explain the rest. */
public record FaultDiagnosis(LiveLab lab, List<Fault> active) {
    private static final Set<FaultKind> PARTITIONS = Set.of(FaultKind.ISOLATE, FaultKind.PARTITION, FaultKind.HALVES);

    public LabDiagnosis diagnose(LabStatus status) {
        var plain = LabDiagnosis.of(lab, status);
        var findings = new ArrayList<>(plain.findings());
        active.forEach(it -> findings.add(Diagnostic.note(it.describe(FaultStore.now()), "")));
        if (findings.isEmpty() || status.reports().stream().anyMatch(NodeReport::isDisplaced)) {
            return new LabDiagnosis(findings, plain.fix());
        }
        if (new CommandLog(lab.folder(), "incident").isEnabled()) {
            return new LabDiagnosis(findings, ""); // the learner is to find the repair, and faults may be hidden
        }
        if (lab.faultDaemon().pace() != ClockSpeed.FULL && lab.faultDaemon().isRunning()) {
            return new LabDiagnosis(findings, "time is slowed, so wait, or run `labctl time normal`");
        }
        // A fault whose healing has failed is no longer in effect, and waits for the other repairs.
        boolean healsFirst = active.stream().anyMatch(it -> !it.hasHealError())
                || plain.fix().isEmpty();
        return new LabDiagnosis(findings, healsFirst ? "run `labctl fault heal --all`" : plain.fix());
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
