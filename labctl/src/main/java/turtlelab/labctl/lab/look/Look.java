package turtlelab.labctl.lab.look;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.lab.LiveLab;

/**
 * The result of probing several nodes concurrently.
 */
public record Look(List<NodeReport> reports) {

    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration ELECTION = Duration.ofSeconds(5);

    public Look {
        reports = List.copyOf(reports);
    }

    /**
 * Probes all nodes of the lab.
 */
    public static Look at(LiveLab lab) throws InterruptedException {
        return at(lab, lab.lab().nodes());
    }

    /**
 * Probes these nodes.
 */
    public static Look at(LiveLab lab, List<NodeSpec> nodes) throws InterruptedException {
        return new Look(InParallel.map(nodes, node -> NodeReport.of(lab, node))).withRemoved(lab);
    }

    /**
 * Marks unhealthy nodes that are no longer members.
 */
    private Look withRemoved(LiveLab lab) {
        var witness = reports.stream().filter(NodeReport::isHealthy).findFirst();
        if (allHealthy() || witness.isEmpty()) {
            return this;
        }
        return Membership.by(lab, witness.get().node())
                .map(known -> new Look(reports.stream().map(it -> it.amongst(known)).toList()))
                .orElse(this);
    }

    /**
 * Probes repeatedly for a few seconds, to allow for an election or a busy machine.
 */
    public static Look settled(LiveLab lab) throws InterruptedException {
        return settled(lab, ELECTION);
    }

    /**
 * Probes until a node reports that it leads and all running nodes have responded.
 */
    public static Look settled(LiveLab lab, Duration limit) throws InterruptedException {
        var deadline = Deadline.in(limit, lab.time());
        var look = at(lab);
        while (!look.isSettled() && !deadline.isOver()) {
            lab.time().pause(PAUSE);
            look = at(lab);
        }
        return look;
    }

    /**
 * Queries only health, which is cheapest for starting nodes; checks the processes of those that do not respond.
 */
    public static Look atWords(LiveLab lab, List<NodeSpec> nodes) throws InterruptedException {
        return new Look(InParallel.map(nodes, node -> NodeReport.ofWord(lab, node)));
    }

    /**
 * The same reports, with every node's process checked.
 */
    public Look withDaemons(LiveLab lab) throws InterruptedException {
        return new Look(InParallel.map(reports, report -> report.withDaemon(lab)));
    }

    private boolean isSettled() {
        return leader().isPresent()
                && reports.stream().noneMatch(it -> it.health() == Health.UNREACHABLE);
    }

    public boolean allHealthy() {
        return reports.stream().allMatch(NodeReport::isHealthy);
    }

    /**
 * Whether all members are healthy; removed nodes are ignored.
 */
    public boolean allMembersHealthy() {
        return !members().isEmpty() && members().stream().allMatch(NodeReport::isHealthy);
    }

    /**
 * The nodes that are not known to be removed.
 */
    public List<NodeReport> members() {
        return reports.stream().filter(report -> report.health() != Health.REMOVED).toList();
    }

    /** The node that leads in the highest term, if one leads. */
    public Optional<NodeReport> leader() {
        return reports.stream()
                .filter(NodeReport::isLeader)
                .max((a, b) -> Long.compare(term(a), term(b)));
    }

    private static long term(NodeReport report) {
        return report.status().map(status -> status.term()).orElse(0L);
    }
}
