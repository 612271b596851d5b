package turtlelab.labctl.lab.look;

import java.util.Optional;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.client.Answer;
import turtlelab.labctl.client.NodeStatus;
import turtlelab.labctl.lab.LiveLab;

/**
 * The result of probing one node.
 * @param reason a phrase that says why it is not healthy; empty if it is
 */
public record NodeReport(
        NodeSpec node,
        Health health,
        String reason,
        Optional<NodeProcess> process,
        Optional<NodeStatus> status) {

    /**
 * The prefix that turtled reports only when its own data is corrupt.
 */
    private static final String CORRUPT = "ALARM CORRUPT: ";

    /**
 * Probes the node; takes at most a few seconds in any state.
 */
    public static NodeReport of(LiveLab lab, NodeSpec node) {
        try {
            return look(lab, node);
        } catch (MachineLost e) {
            return without(node, Health.UNREACHABLE, String.valueOf(e.getMessage()));
        }
    }

    /**
 * Queries only the node's health; if it does not respond, checks whether it runs.
 */
    static NodeReport ofWord(LiveLab lab, NodeSpec node) {
        return switch (lab.client(node).complaintButOfSpace()) {
            case Answer.Given<String>(var words) ->
                    words.contains(CORRUPT)
                            ? without(node, Health.CORRUPT, corruption(node))
                            : without(
                                    node,
                                    words.isEmpty() ? Health.HEALTHY : Health.UNHEALTHY,
                                    words);
            case Answer.Missing<String>(var why) ->
                    without(node, Health.UNREACHABLE, why).withDaemon(lab);
        };
    }

    /**
 * The same report with the process checked, since another process may respond on its address.
 */
    NodeReport withDaemon(LiveLab lab) {
        try {
            var process = lab.process(node);
            return notRunning(lab, node, process)
                    .orElseGet(() -> new NodeReport(node, health, reason, process, status));
        } catch (MachineLost e) {
            return without(node, Health.UNREACHABLE, String.valueOf(e.getMessage()));
        }
    }

    /**
 * Reclassifies an unhealthy node that is not a member of the cluster.
 */
    NodeReport amongst(Membership known) {
        return switch (health) {
            case STOPPED, UNREACHABLE, UNHEALTHY -> known.has(node) ? this : outside(known);
            default -> this;
        };
    }

    /**
 * A node of another cluster was never removed: the lab is split, which counts as unhealthy.
 */
    private NodeReport outside(Membership known) {
        return process.flatMap(_ -> known.estrangement(node))
                .map(why -> with(Health.UNHEALTHY, why))
                .orElseGet(() -> with(Health.REMOVED, Membership.complaint(node)));
    }

    private NodeReport with(Health other, String why) {
        return new NodeReport(node, other, why, process, status);
    }

    private static NodeReport look(LiveLab lab, NodeSpec node) {
        var process = lab.process(node);
        return notRunning(lab, node, process).orElseGet(() -> running(lab, node, process));
    }

    private static Optional<NodeReport> notRunning(
            LiveLab lab, NodeSpec node, Optional<NodeProcess> process) {
        if (process.isEmpty()) {
            return Optional.of(
                    lab.isProvisioned(node)
                            ? without(node, Health.STOPPED, "it is not running")
                            : without(node, Health.UNPROVISIONED, "it is not provisioned"));
        }
        return process.filter(NodeProcess::paused)
                .map(
                        _ ->
                                new NodeReport(
                                        node,
                                        Health.PAUSED,
                                        "it is paused",
                                        process,
                                        Optional.empty()));
    }

    private static NodeReport running(LiveLab lab, NodeSpec node, Optional<NodeProcess> process) {
        return switch (lab.client(node).status()) {
            case Answer.Given<NodeStatus>(var status) -> serving(lab, node, process, status);
            case Answer.Missing<NodeStatus>(var why) ->
                    lab.client(node)
                                    .complaint()
                                    .found()
                                    .filter(it -> it.contains(CORRUPT))
                                    .isPresent()
                            ? corrupt(node, process, Optional.empty())
                            : new NodeReport(
                                    node, Health.UNREACHABLE, why, process, Optional.empty());
        };
    }

    private static NodeReport corrupt(
            NodeSpec node, Optional<NodeProcess> process, Optional<NodeStatus> status) {
        return new NodeReport(node, Health.CORRUPT, corruption(node), process, status);
    }

    private static NodeReport serving(
            LiveLab lab, NodeSpec node, Optional<NodeProcess> process, NodeStatus status) {
        var known = Optional.of(status);
        if (!status.knowsALeader()) {
            return new NodeReport(node, Health.UNHEALTHY, "it knows no leader", process, known);
        }
        if (status.isCorrupt()) {
            return corrupt(node, process, known);
        }
        return switch (lab.client(node).health()) {
            case Answer.Given<Boolean> _ ->
                    new NodeReport(node, Health.HEALTHY, "", process, known);
            case Answer.Missing<Boolean>(var why) -> {
                var reason = status.isFull() ? "the database is full" : why;
                yield new NodeReport(node, Health.UNHEALTHY, reason, process, known);
            }
        };
    }

    private static String corruption(NodeSpec node) {
        return "its data differs from the others', and it rejects requests: run `labctl replace %s`"
                .formatted(node.name());
    }

    private static NodeReport without(NodeSpec node, Health health, String reason) {
        return new NodeReport(node, health, reason, Optional.empty(), Optional.empty());
    }

    /**
 * Whether neither starting nor waiting fixes it, so the user must see the reason.
 */
    public boolean needsAHand() {
        return health == Health.CORRUPT
                || health == Health.REMOVED
                || (health == Health.UNREACHABLE && process.isEmpty()) // its machine is down
                || reason.startsWith(Membership.ESTRANGED)
                || reason.matches(".*(x509|tls): .*");
    }

    public boolean isHealthy() {
        return health == Health.HEALTHY;
    }

    /**
 * Whether it participates in consensus, healthy or not.
 */
    public boolean takesPart() {
        return status.filter(NodeStatus::knowsALeader).isPresent();
    }

    /**
 * Whether writes are blocked until space is freed and the alarm is disarmed.
 */
    public boolean isFull() {
        return status.filter(NodeStatus::isFull).isPresent();
    }

    public boolean isLeader() {
        return status.filter(NodeStatus::isLeader).isPresent();
    }

    /** Its role in a word, {@code -} where it cannot be known. */
    public String role() {
        return status.map(NodeReport::role).orElse("-");
    }

    private static String role(NodeStatus status) {
        if (status.isLearner()) {
            return "learner";
        }
        if (status.isLeader()) {
            return "leader";
        }
        return status.knowsALeader() ? "follower" : "no leader";
    }
}
