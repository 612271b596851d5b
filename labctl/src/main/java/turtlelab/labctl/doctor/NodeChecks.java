package turtlelab.labctl.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.AddressCheck;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.preflight.LeftoverDataCheck;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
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
            var status = probe();
            status.reports().stream().map(NodeChecks::health).forEach(findings::add);
            status.split().ifPresent(it -> findings.add(Diagnostic.problem(it.cause(), it.repair())));
        } else {
            findings.add(Diagnostic.note("no lab exists", "labctl up"));
        }
        return findings;
    }

    private boolean isIdle(NodeSpec node) {
        return lab.process(node).isEmpty();
    }

    private LabStatus probe() {
        try {
            return LabProvider.of(lab).probe();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new LabStatus(List.of(), Optional.empty());
        }
    }

    private static Diagnostic health(NodeReport report) {
        var node = report.node();
        var what = "%s: %s".formatted(node.name(), report.health());
        if (report.hasFailed()) {
            return Diagnostic.problem(what + ", " + report.reason(), report.failureFix());
        }
        return switch (report.health()) {
            case HEALTHY -> Diagnostic.ok(what);
            case STOPPED -> Diagnostic.note(what, "labctl start %s, or labctl up".formatted(node.name()));
            case PAUSED -> Diagnostic.note(what, "labctl resume " + node.name());
            case UNPROVISIONED -> Diagnostic.note(what, "labctl up");
            case CORRUPT, REMOVED -> Diagnostic.problem(what, "labctl replace " + node.name());
            case UNHEALTHY, UNREACHABLE ->
                Diagnostic.problem(
                        what + ", " + report.reason(),
                        "look at `labctl status` and `labctl logs %s`".formatted(node.name()));
        };
    }
}
