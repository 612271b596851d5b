package turtlelab.labctl.lab.action;

import java.util.List;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.PortProbe;

/** A check of what nodes need to become new members. It runs before a member is removed or any data is moved. */
record RejoinCheck(LiveLab lab) {

    /** Throws a {@link LabException} unless these nodes have their addresses, directories and certificates. */
    void checkNodes(List<NodeSpec> nodes) {
        new LabPreflight(lab).checkIdle(nodes);
        for (var node : nodes) {
            try {
                if (lab.isProvisioned(node)) {
                    checkNode(node);
                }
            } catch (MachineLostException _) { // It is created again, with all that it needs.
            }
        }
    }

    private void checkNode(NodeSpec node) {
        if (EndpointOwner.of(lab, node) instanceof EndpointOwner.StartedByHand) {
            throw refuse(node.name() + " was not started by labctl", "stop it yourself");
        }
        checkCertificates(node);
        var data = NodeData.of(lab, node);
        data.requireOwnDirectories();
        if (!data.isWritable()) {
            throw refuse(
                    "%s cannot write to %s".formatted(node.name(), data.wal()),
                    "make it writable, or name another directory in its settings");
        }
        var blocked = lab.faultDaemon().hasDied() ? List.<String>of() : new PortProbe(lab, node).findBlocked();
        if (!blocked.isEmpty()) {
            throw refuse(
                    "no connection to %s would be accepted".formatted(node.name()),
                    "open the port " + String.join(" and ", blocked));
        }
        var _ = lab.engine().etcd(node); // throws if the program is gone
    }

    /** Throws a {@link LabException} if one of the other members would keep the cluster from taking these nodes. */
    void checkCluster(List<NodeSpec> nodes, LabStatus status) {
        var flags = lab.spec().settings().written();
        var others = status.members().stream()
                .filter(it -> it.node().filter(nodes::contains).isEmpty())
                .toList();
        for (var other : others) {
            boolean isMissed =
                    other.isVoter() && !status.runs(other) && !"false".equals(flags.get("strict-reconfig-check"));
            if (isMissed) {
                throw refuse(
                        "a cluster takes no new member while %s is down".formatted(other.name()),
                        "start or remove that member, or replace both at once");
            }
            if (!other.isVoter() && !flags.containsKey("max-learners")) {
                throw refuse(
                        "a cluster has one learner at a time, and %s is one".formatted(other.name()),
                        "promote or remove it first");
            }
            if (status.runs(other)) {
                other.node().ifPresent(this::checkCertificates);
            }
        }
    }

    private void checkCertificates(NodeSpec node) {
        if (!lab.spec().tls()) {
            return;
        }
        for (var certificate : lab.certificates(node).inspect()) {
            var name = certificate.subject().name();
            if (!certificate.defect().isNone()) {
                throw refuse(
                        "the certificate %s is %s"
                                .formatted(name, certificate.defect().phrase()),
                        "run `labctl certs renew %s`".formatted(name));
            }
        }
    }

    private static LabException refuse(String obstacle, String fix) {
        return LabException.refused("nothing was changed, since %s%nfix: %s".formatted(obstacle, fix));
    }
}
