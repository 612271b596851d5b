package turtlelab.labctl.lab.status;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.host.UserShell;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeNumbering;
import turtlelab.labctl.lab.SharedLoopback;
import turtlelab.labctl.lab.preflight.PortCheck;

/**
 * A planner of the next step toward a healthy cluster. Steps that lose nothing come first, since a node must run before
 * anything is known about its data. A step that can lose keys says so.
 */
record RepairPlanner(LiveLab lab, LabStatus status) {
    private static final String RESTORE_HINT =
            ". To restore by hand, give each node its own --name and --initial-advertise-peer-urls,"
                    + " and all the same --initial-cluster";

    String nextStep() {
        var displaced = nodes(NodeReport::isDisplaced);
        if (!displaced.isEmpty()) {
            return freeAddress(displaced.getFirst());
        }
        var paused = nodes(it -> it.health() == NodeHealth.PAUSED);
        if (!paused.isEmpty()) {
            return "run `labctl resume %s`".formatted(names(paused));
        }
        var start = startNodes();
        if (start.isPresent()) {
            return start.get();
        }
        if (!status.hasRunningNode()) {
            return beginAgain();
        }
        if (!nodes(NodeReport::hasCertificateError).isEmpty()) {
            return "see `labctl certs show`, and run `labctl certs renew`";
        }
        if (!status.members().isEmpty() && countUsableVoters() < status.voters().quorum()) {
            return regainQuorum();
        }
        if (!status.hasLeader() || status.members().isEmpty()) {
            return "enough nodes run, so see in `labctl logs` why they do not agree, and try `labctl restart`";
        }
        return repairMembers();
    }

    private String freeAddress(NodeReport report) {
        var url = UrlAuthority.of(URI.create(lab.endpoint(report.node())));
        var port = new PortCheck(report.node().name(), url.host(), url.port()).check("");
        return "%s: %s, then run `labctl up`".formatted(port.what(), port.fix().isEmpty() ? "free it" : port.fix());
    }

    private Optional<String> startNodes() {
        boolean needsUp = !nodes(it -> it.health() == NodeHealth.UNPROVISIONED || it.hasLostMachine())
                .isEmpty();
        if (needsUp || (status.hasRunningNode() && lab.faultDaemon().hasDied())) {
            return Optional.of("run `labctl up`");
        }
        var stopped = nodes(it -> it.health() == NodeHealth.STOPPED && !it.hasFailed() && !hasLostData(it));
        if (stopped.isEmpty()) {
            return Optional.empty();
        }
        boolean areAll = stopped.size() == nodes(it -> it.process().isEmpty()).size();
        return Optional.of(areAll ? "run `labctl up`" : "run `labctl start %s`".formatted(names(stopped)));
    }

    /**
     * A member that has run must not start empty: it has forgotten its votes, and could help to elect an empty leader.
     */
    private boolean hasLostData(NodeReport report) {
        if (lab.hasWal(report.node())) {
            return false;
        }
        if (status.members().isEmpty()) {
            return lab.spec().nodes().stream().anyMatch(lab::hasWal);
        }
        return status.member(report.node())
                .map(it -> !it.member().clientUrls().isEmpty())
                .orElse(true);
    }

    private String beginAgain() {
        var spec = lab.spec();
        var options = (spec.engine() == Engine.ETCD ? " --engine etcd" : "")
                + (spec.tls() ? " --tls" : "")
                + (spec.driver().equals(LocalDriver.NAME) ? "" : " --driver " + spec.driver());
        return orElse("no node has usable data, and all keys are lost unless you have a snapshot:"
                + " run `labctl down` and `labctl up%s`, with --from for the snapshot".formatted(options));
    }

    private String retryFailed() {
        var failed = nodes(it -> it.hasFailed() && !hasLostData(it));
        return failed.isEmpty() ? "" : "if you can remove the cause, run `labctl start %s`. ".formatted(names(failed));
    }

    private long countUsableVoters() {
        return status.members().stream()
                .filter(it -> it.isVoter() && status.runs(it))
                .count();
    }

    private String regainQuorum() {
        if (countUsableVoters() + 1 == status.voters().quorum()
                && status.otherMembers().stream().anyMatch(it -> it.isVoter() && isNextNode(it))) {
            return addNextNode();
        }
        // A learner cannot lead, and the data of a node outside the main cluster is not what the others had.
        var survivor = Collections.max(
                nodes(it -> it.process().isPresent()),
                Comparator.comparing((NodeReport it) -> status.member(it.node())
                                .filter(MemberReport::isVoter)
                                .isPresent())
                        .thenComparing(it -> !isUnusable(it))
                        .thenComparingLong(
                                it -> it.status().map(NodeStatus::commitIndex).orElse(0L)));
        var save = "`labctl ctl --endpoints %s snapshot save before-recovery.db`, "
                .formatted(lab.endpoint(survivor.node()));
        var text = "the quorum is gone unless the missing members come back. To go on with %1$s alone,"
                + " run %2$s`labctl stop` and `labctl start %1$s --force-new-cluster`. Keys that it lacks are lost";
        return orElse(text.formatted(survivor.node().name(), survivor.status().isPresent() ? save : ""))
                + restoreHint();
    }

    private String orElse(String step) {
        var retry = retryFailed();
        return retry.isEmpty() ? step : retry + "Otherwise " + step;
    }

    /** The cluster takes a new member only while it reaches all others, which decides the order. */
    private String repairMembers() {
        var steps = new ArrayList<String>();
        for (var member : status.members()) {
            var id = member.member().hex();
            member.correctPeerUrl()
                    .ifPresent(url -> steps.add("run `%s member update %s --peer-urls %s`".formatted(ctl(), id, url)));
            if (member.node().isEmpty() && !status.runs(member) && !isNextNode(member)) {
                steps.add("start the member %2$s, or run `%1$s member remove %2$s`".formatted(ctl(), id));
            }
        }
        if (status.otherMembers().stream().anyMatch(this::isNextNode)) {
            steps.add(addNextNode());
        }
        for (var report : nodes(it -> it.knowsALeader() && !isUnusable(it))) {
            if (status.member(report.node()).filter(it -> !it.isVoter()).isPresent()) {
                steps.add("run `labctl add %s` to promote it"
                        .formatted(report.node().name()));
            }
        }
        var unusable = nodes(this::isUnusable);
        if (!unusable.isEmpty()) {
            steps.add(replace(unusable));
        }
        return steps.isEmpty() ? repairService() : String.join("; then ", steps) + restoreHint();
    }

    private String restoreHint() {
        return status.split().filter(ClusterSplit::sharesMemberId).isPresent() ? RESTORE_HINT : "";
    }

    /**
     * Whether the node cannot take part with the data that it has. Nodes that only need a start have been dealt with.
     */
    private boolean isUnusable(NodeReport report) {
        return report.health() == NodeHealth.CORRUPT
                || status.member(report.node()).filter(status::runs).isEmpty();
    }

    private String replace(List<NodeReport> nodes) {
        var step = "run `labctl replace %s`, which deletes %s data"
                .formatted(names(nodes), nodes.size() == 1 ? "its" : "their");
        boolean mayDiffer = nodes.stream()
                .anyMatch(it -> status.isOutside(it.node())
                        || it.isInOtherCluster()
                        || status.member(it.node()).isEmpty());
        var kept = names(nodes(it -> !nodes.contains(it))).replace(" ", ", ");
        return orElse(mayDiffer ? "%s. Keys that the cluster of %s lacks are lost".formatted(step, kept) : step);
    }

    private String repairService() {
        var stuck = nodes(it -> !it.isHealthy() && !it.isFull());
        if (!stuck.isEmpty()) {
            var remedy = status.voters().hasQuorum()
                            && stuck.size() < status.voters().quorum()
                    ? replace(stuck)
                    : "run `labctl restart`";
            return "look for the cause in `labctl logs %s`. If that lasts, %s".formatted(names(stuck), remedy);
        }
        if (nodes(NodeReport::isFull).isEmpty()) {
            return correctNames().orElse("see the logs of the members that are no nodes of this lab");
        }
        long revision = status.reports().stream()
                .flatMap(it -> it.status().stream())
                .mapToLong(NodeStatus::revision)
                .max()
                .orElse(0);
        if (revision == 0) {
            return "authentication is on: " + UserShell.current().export("ETCDCTL_USER", "root:PASSWORD")
                    + ", and ask again";
        }
        return ("drop the old revisions with `labctl ctl compaction %d --physical`, then run `labctl ctl defrag` and"
                        + " `labctl ctl alarm disarm`."
                        + " If it fills again at once, delete keys or raise quota-backend-bytes")
                .formatted(revision);
    }

    private Optional<String> correctNames() {
        return status.members().stream()
                .filter(it -> it.isMisnamed(lab.spec().nodes()))
                .findFirst()
                .map(it -> "run `labctl restart %s`, so that it publishes its own name again".formatted(it.name()));
    }

    /** Whether the member waits at the address that {@code labctl add} would take. */
    private boolean isNextNode(MemberReport member) {
        return member.member().isUnstartedAt(List.of(lab.urls(nextNode()).peer()));
    }

    private NodeSpec nextNode() {
        return SharedLoopback.ofThisMachine()
                .place(lab.spec(), NodeNumbering.nextUnused(lab.spec().nodes()));
    }

    private String addNextNode() {
        return "run `labctl add %s` to start the new member"
                .formatted(nextNode().name());
    }

    /** The client command, which must name the leader if a node could answer for another cluster. */
    private String ctl() {
        var leader = status.leader();
        boolean isSafe = status.split().isEmpty()
                && nodes(it -> it.process().isPresent() && !it.knowsALeader()).isEmpty()
                && status.members().stream().noneMatch(it -> !it.isVoter() && status.runs(it));
        return isSafe || leader.isEmpty()
                ? "labctl ctl"
                : "labctl ctl --endpoints " + lab.endpoint(leader.get().node());
    }

    private List<NodeReport> nodes(Predicate<NodeReport> which) {
        return status.reports().stream().filter(which).toList();
    }

    private static String names(List<NodeReport> nodes) {
        return nodes.stream().map(it -> it.node().name()).collect(Collectors.joining(" "));
    }
}
