package turtlelab.labctl.doctor;

import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultDiagnosis;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.Cause;
import turtlelab.labctl.lab.preflight.AddressCheck;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.preflight.GuestCheck;
import turtlelab.labctl.lab.preflight.LeftoverDataCheck;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.provider.LabProvider;

/**
 * Doctor checks that each node's address is available and, once the lab exists, that the node is
 * healthy.
 */
record NodeChecks(LiveLab lab) {

    List<Diagnostic> findings() {
        var nodes = lab.spec().nodes();
        var addressCheck = new AddressCheck(lab);
        var idle = nodes.stream()
                .filter(addressCheck::usesLoopback)
                .filter(this::isIdle)
                .toList();
        var findings = new ArrayList<>(addressCheck.findings(idle));
        findings.addAll(new LeftoverDataCheck(lab).findings(nodes));
        if (lab.folder().recorded().isPresent()) {
            findings.addAll(examineCluster());
        } else {
            findings.add(Diagnostic.note("no lab exists", "labctl up"));
        }
        return findings;
    }

    private boolean isIdle(NodeSpec node) {
        return EndpointOwner.of(lab, node).process().isEmpty();
    }

    private List<Diagnostic> examineCluster() {
        var provider = LabProvider.of(lab);
        try {
            var status = new ClusterProbe(lab).examine();
            var findings = new ArrayList<Diagnostic>();
            var diagnosis = provider.diagnose(status);
            for (var report : status.reports()) {
                if (report.isHealthy()
                        && diagnosis.findings().stream()
                                .noneMatch(it -> it.isProblem() && it.concerns(report.node()))) {
                    findings.add(Diagnostic.ok(report.node().name() + ": healthy"));
                } else if (lab.folder().hidesCauses()) {
                    var what = report.node().name() + ": " + report.health();
                    findings.add(Diagnostic.problem(what, FaultDiagnosis.LEFT_TO_PARTICIPANT));
                }
            }
            if (lab.folder().hidesCauses()) {
                findings.add(Diagnostic.note("disks, certificates and data are not examined in this lesson", ""));
            }
            findings.addAll(diagnosis.checks());
            for (var it : diagnosis.findings()) {
                var level = it.isProblem() ? Diagnostic.Level.PROBLEM : Diagnostic.Level.NOTE;
                var fix = it.cause() == Cause.SLOW_DISK ? "" : diagnosis.fix();
                findings.add(new Diagnostic(
                        level,
                        it.describe(),
                        fix,
                        it.cause().id(),
                        it.node().map(NodeSpec::name).orElse(""),
                        it.details()));
            }
            findings.addAll(GuestCheck.of(lab, lab.spec().nodes()).findings());
            return findings;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of(Diagnostic.problem("the check of the nodes was interrupted", "run `labctl doctor` again"));
        }
    }
}
