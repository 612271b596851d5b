package turtlelab.labctl.doctor;

import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.NodeReport;
import turtlelab.labctl.lab.room.Addresses;
import turtlelab.labctl.lab.room.Finding;
import turtlelab.labctl.lab.room.Leftovers;

/**
 * Doctor checks that each node's address is available and, once the lab exists, that the node is healthy.
 */
record NodeChecks(LiveLab lab) {

    List<Finding> findings() {
        var nodes = lab.lab().nodes();
        var addresses = new Addresses(lab);
        var idle = nodes.stream().filter(addresses::isHere).filter(this::isIdle).toList();
        var findings = new ArrayList<>(addresses.findings(idle));
        findings.addAll(new Leftovers(lab).findings(nodes));
        if (lab.folder().raised().isPresent()) {
            reports().stream().map(NodeChecks::health).forEach(findings::add);
        } else {
            findings.add(Finding.note("no lab exists", "labctl up"));
        }
        return findings;
    }

    private boolean isIdle(NodeSpec node) {
        return lab.process(node).isEmpty();
    }

    private List<NodeReport> reports() {
        try {
            return Look.at(lab).reports();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private static Finding health(NodeReport report) {
        var node = report.node();
        var what = "%s: %s".formatted(node.name(), report.health());
        return switch (report.health()) {
            case HEALTHY -> Finding.ok(what);
            case STOPPED ->
                    Finding.note(what, "labctl start %s, or labctl up".formatted(node.name()));
            case PAUSED -> Finding.note(what, "labctl resume " + node.name());
            case UNPROVISIONED -> Finding.note(what, "labctl up");
            case CORRUPT, REMOVED -> Finding.problem(what, "labctl replace " + node.name());
            case UNHEALTHY, UNREACHABLE ->
                    Finding.problem(
                            what + ", " + report.reason(),
                            "look at `labctl status` and `labctl logs %s`".formatted(node.name()));
        };
    }
}
