package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.join.base.Deadline;
import turtlelab.join.motion.Pace;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.look.Health;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.Membership;
import turtlelab.labctl.lab.look.NodeReport;
import turtlelab.labctl.render.Progress;

/**
 * A poller that waits until nodes are healthy. A healthy node has served a linearizable read and published its name. Two healthy rounds are required, so that every node knows all names. It fails at the deadline, or at once when a daemon dies.
 */
public final class AwaitHealthy {

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofSeconds(2);
    private static final int ROUNDS = 2;
    private static final String SLOWED =
            "time is slowed, so labctl does not wait for a leader: see `labctl time`";
    private static final int LOG_LINES = 15;
    private static final Set<Health> ENDED =
            Set.of(Health.STOPPED, Health.UNPROVISIONED, Health.REMOVED);
    private static final Set<Health> ANSWERING = Set.of(Health.HEALTHY, Health.UNHEALTHY);

    private final LiveLab lab;
    private final Progress progress;
    private final Duration limit;

    public AwaitHealthy(LiveLab lab, Progress progress, Duration limit) {
        this.lab = lab;
        this.progress = progress;
        this.limit = limit;
    }

    /**
 * Waits for these launched nodes. A node that exits because it is not a member is reported with the fix, and the wait continues for the others.
 * @throws LabFailure if one dies or they are not healthy in time, with the reason and the log locations
 */
    public void of(List<NodeSpec> nodes) throws InterruptedException {
        var deadline = Deadline.in(limit, lab.time());
        var awaited = nodes;
        int rounds = 0;
        while (rounds < ROUNDS) {
            long start = lab.time().nanos();
            var look = look(awaited);
            look.reports().forEach(this::tell);
            awaited = living(look);
            if (look.allHealthy()) {
                rounds++;
                continue;
            }
            if (isSlowed(look)) {
                progress.note(SLOWED);
                break;
            }
            rounds = 0;
            if (deadline.isOver()) {
                throw late(look);
            }
            lab.time().pause(pause(lab.time().since(start), lab.driver().keepsAddresses()));
        }
        for (var node : awaited) {
            awaitRelay(node);
        }
    }

    /**
 * Whether all nodes respond but time is slowed, so an election could take indefinitely long.
 */
    private boolean isSlowed(Look look) {
        return look.reports().stream().allMatch(it -> ANSWERING.contains(it.health()))
                && lab.lodge().pace() != Pace.FULL;
    }

    /**
 * A single node is healthy without the relay, but a joining etcd gives up on the first refused connection.
 */
    private void awaitRelay(NodeSpec node) throws InterruptedException {
        var address = lab.driver().place(node).address();
        BooleanSupplier isOver =
                () ->
                        !lab.lodge().keepsOutPeers(node, address, lab.lab().ports())
                                || lab.process(node).isEmpty();
        if (!Deadline.in(limit, lab.time()).await(SHORTEST, isOver)) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "the relay did not open the peer port of %s: see %s"
                            .formatted(node.name(), lab.lodge().log()));
        }
    }

    /**
 * A probe over ssh takes CPU from starting daemons, so machines get a pause as long as the probe. Elsewhere a probe is slow only because the node held its response until it had a leader.
 */
    static Duration pause(Duration look, boolean atMachines) {
        if (!atMachines || look.compareTo(SHORTEST) < 0) {
            return SHORTEST;
        }
        return look.compareTo(LONGEST) > 0 ? LONGEST : look;
    }

    /**
 * If all report healthy, also checks their processes: another process may be responding on the address of a daemon that failed to bind it.
 */
    private Look look(List<NodeSpec> nodes) throws InterruptedException {
        var words = Look.atWords(lab, nodes);
        boolean certain = !words.allHealthy() || lab.driver().keepsAddresses();
        return certain ? words : words.withDaemons(lab);
    }

    private void tell(NodeReport report) {
        var name = report.node().name();
        switch (report.health()) {
            case STOPPED, UNPROVISIONED, REMOVED -> progress.stage(name, "exited");
            case HEALTHY -> progress.stage(name, "healthy");
            case UNHEALTHY -> progress.stage(name, "waiting for a leader");
            case CORRUPT ->
                    throw new LabFailure(
                            LabFailure.Kind.UNHEALTHY, name + " runs, but " + report.reason());
            case UNREACHABLE -> progress.stage(name, "starting");
            case PAUSED -> progress.stage(name, "paused");
        }
    }

    /**
 * The nodes that have not exited; an exit is tolerated only for non-members.
 */
    private List<NodeSpec> living(Look look) {
        var living = new ArrayList<NodeSpec>();
        var ended = new ArrayList<NodeSpec>();
        for (var report : look.reports()) {
            (ENDED.contains(report.health()) ? ended : living).add(report.node());
        }
        for (var node : ended) {
            var cure = Membership.cure(lab, node);
            if (cure.isEmpty() || living.isEmpty()) {
                throw died(node);
            }
            progress.note("%s: %s".formatted(node.name(), cure.get()));
        }
        return living;
    }

    private LabFailure died(NodeSpec node) {
        var log = log(node);
        var lines =
                lab.lastWords(node, LOG_LINES).stream()
                        .map(line -> "  " + line)
                        .collect(Collectors.joining(System.lineSeparator()));
        return new LabFailure(
                LabFailure.Kind.UNAVAILABLE,
                "%s died right after its start (%s); its log, %s, ends:%n%s"
                        .formatted(
                                node.name(),
                                Membership.cure(lab, node).orElse("try `labctl doctor`"),
                                log,
                                lines.isEmpty() ? "  (no output since this start)" : lines));
    }

    private LabFailure late(Look look) {
        var why =
                look.reports().stream()
                        .map(this::explain)
                        .collect(Collectors.joining(System.lineSeparator()));
        return new LabFailure(
                LabFailure.Kind.UNHEALTHY,
                ("the cluster is not healthy after %d s:%n%s%s%n"
                                + "Try `labctl status`, `labctl doctor`.")
                        .formatted(limit.toSeconds(), shortage(look), why));
    }

    /**
 * Members outside the lab count towards quorum too, and labctl does not start them.
 */
    private String shortage(Look look) {
        var answering =
                look.reports().stream()
                        .filter(it -> ANSWERING.contains(it.health()))
                        .map(NodeReport::node)
                        .toList();
        return answering.stream()
                .flatMap(node -> Membership.by(lab, node).stream())
                .findFirst()
                .flatMap(known -> known.shortage(answering))
                .map("  %s%n"::formatted)
                .orElse("");
    }

    private String explain(NodeReport report) {
        var node = report.node();
        return report.isHealthy()
                ? "  %s: healthy".formatted(node.name())
                : "  %s: %s; its log: %s"
                        .formatted(
                                node.name(),
                                Membership.cure(lab, node).orElse(report.reason()),
                                log(node));
    }

    private String log(NodeSpec node) {
        return lab.driver() instanceof MachineDriver
                ? "`labctl logs %s`".formatted(node.name())
                : lab.driver().place(node).log().toString();
    }
}
