package turtlelab.labctl.lab.status;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeConf;

/** The part of the probe that compares the nodes with the member list, and asks the members that are no nodes. */
record MemberProbe(LiveLab lab, LabMembership list) {
    /** Adds the member list to a snapshot of the nodes. */
    LabStatus complete(LabStatus nodes) throws InterruptedException {
        var reports = InParallel.map(nodes.reports(), it -> reclassify(it, nodes));
        var known = new LabStatus(reports, nodes.split());
        var members = InParallel.map(list.members(), member -> {
            var node = list.nodeOf(member);
            return node.isPresent() ? ofNode(member, known.report(node.get()), known) : ask(member);
        });
        return new LabStatus(reports, nodes.split(), members);
    }

    private NodeReport reclassify(NodeReport report, LabStatus nodes) {
        var node = report.node();
        var original = report.status().flatMap(it -> nodeWithId(it.memberId())).filter(it -> !it.equals(node));
        if (original.isPresent() && !nodes.isOutside(node)) {
            return report.with(
                    Symptom.COPY, "it runs on the data of " + original.get().name());
        }
        if (report.health() == NodeHealth.UNREACHABLE && !report.hasLostMachine()) {
            var mismatch = list.clusterMismatch(node);
            if (mismatch.isPresent()) {
                return report.with(Symptom.OTHER_CLUSTER, mismatch.get());
            }
        }
        var logged = report.symptom() == Symptom.NO_RESPONSE ? findLoggedOriginal(node) : Optional.<NodeSpec>empty();
        if (logged.isPresent()) {
            return report.with(
                    Symptom.COPY,
                    "its log shows that it runs on the data of " + logged.get().name());
        }
        // Without a leader the list may be outdated. With several, a node that it lacks may belong to another cluster.
        boolean isAuthoritative = nodes.report(list.source()).knowsALeader()
                && nodes.reports().stream()
                        .noneMatch(it -> (it.isHealthy() || it.isFull()) && nodes.isOutside(it.node()));
        return isAuthoritative && !list.has(node) && !report.isDisplaced() ? asNonMember(report) : report;
    }

    /** A node of another cluster was never removed: the lab is split, which counts as unhealthy. */
    private NodeReport asNonMember(NodeReport report) {
        return switch (report.health()) {
            case STOPPED, UNREACHABLE, UNHEALTHY ->
                report.process()
                        .flatMap(_ -> list.clusterMismatch(report.node()))
                        .map(why -> report.with(Symptom.OTHER_CLUSTER, why))
                        .orElse(report.with(Symptom.REMOVED));
            default -> report;
        };
    }

    /** An etcd has logged its ID by the time that its peer port responds. */
    private Optional<NodeSpec> findLoggedOriginal(NodeSpec node) {
        return new EtcdLogReader(lab, node)
                .findMemberId()
                .flatMap(this::nodeWithId)
                .filter(it -> !it.equals(node)
                        && LabMembership.fetchClusterId(lab, node).isPresent());
    }

    private Optional<NodeSpec> nodeWithId(long id) {
        return list.members().stream().filter(it -> it.id() == id).findFirst().flatMap(list::nodeOf);
    }

    private MemberReport ofNode(RemoteMember member, NodeReport report, LabStatus nodes) {
        var node = report.node();
        var own = report.status().filter(it -> it.memberId() == member.id() && !nodes.isOutside(node));
        var health = report.isHealthy() && own.isEmpty() ? NodeHealth.UNHEALTHY : report.health();
        var url = report.process().isPresent() && isListedElsewhere(member, node)
                ? Optional.of(lab.urls(node).peer())
                : Optional.<String>empty();
        return new MemberReport(member, Optional.of(node), health, own, url);
    }

    /** The user may have moved the node on purpose, in its settings file or by starting it with other flags. */
    private boolean isListedElsewhere(RemoteMember member, NodeSpec node) {
        if (list.isListedAt(member, node) || lab.process(node).isEmpty()) {
            return false;
        }
        var conf = lab.conf(node);
        var listening = conf.get(NodeConf.LISTEN_PEER_URLS).orElse("");
        boolean isWildcard = listening.contains("//0.0.0.0:");
        var configured =
                isWildcard ? conf.get("ETCD_INITIAL_ADVERTISE_PEER_URLS").orElse("") : listening;
        return Collections.disjoint(member.peerUrls(), List.of(configured.split(",", -1)));
    }

    private MemberReport ask(RemoteMember member) {
        var status = Optional.<NodeStatus>empty();
        if (!member.clientUrls().isEmpty()) {
            status = new NodeClient(lab.clientConfig().at(member.clientUrls()))
                    .status()
                    .toOptional()
                    .filter(it -> it.memberId() == member.id());
        }
        var health = member.started() ? NodeHealth.UNREACHABLE : NodeHealth.UNSTARTED;
        if (status.isPresent()) {
            health = Symptom.of(status.get().knowsALeader(), status) == Symptom.NONE
                    ? NodeHealth.HEALTHY
                    : NodeHealth.UNHEALTHY;
        }
        return new MemberReport(member, Optional.empty(), health, status, Optional.empty());
    }
}
