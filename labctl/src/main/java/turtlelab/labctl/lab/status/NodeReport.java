package turtlelab.labctl.lab.status;

import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;

/**
 * The result of probing one node.
 *
 * @param reason a phrase that says why it is not healthy; empty if it is
 */
public record NodeReport(
        NodeSpec node,
        NodeHealth health,
        String reason,
        Optional<NodeProcess> process,
        Optional<NodeStatus> status) {

    /** The prefix that turtled reports only when its own data is corrupt. */
    private static final String CORRUPT = "ALARM CORRUPT: ";

    /** Probes the node; takes at most a few seconds in any state. */
    public static NodeReport of(LiveLab lab, NodeSpec node) {
        try {
            return probe(lab, node);
        } catch (MachineLostException e) {
            return without(node, NodeHealth.UNREACHABLE, String.valueOf(e.getMessage()));
        }
    }

    /** Queries only the node's health; if it does not respond, checks whether it runs. */
    static NodeReport ofHealth(LiveLab lab, NodeSpec node) {
        return switch (lab.client(node).healthErrorIgnoringSpace()) {
            case NodeResult.Success<String>(var error) ->
                    error.contains(CORRUPT)
                            ? without(node, NodeHealth.CORRUPT, corruption(node))
                            : without(
                                    node,
                                    error.isEmpty() ? NodeHealth.HEALTHY : NodeHealth.UNHEALTHY,
                                    error);
            case NodeResult.Failure<String>(var why) ->
                    without(node, NodeHealth.UNREACHABLE, why).withDaemon(lab);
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
        } catch (MachineLostException e) {
            return without(node, NodeHealth.UNREACHABLE, String.valueOf(e.getMessage()));
        }
    }

    /** Reclassifies an unhealthy node that is not a member of the cluster. */
    NodeReport withMembership(LabMembership known) {
        return switch (health) {
            case STOPPED, UNREACHABLE, UNHEALTHY -> known.has(node) ? this : asNonMember(known);
            default -> this;
        };
    }

    /** A node of another cluster was never removed: the lab is split, which counts as unhealthy. */
    private NodeReport asNonMember(LabMembership known) {
        return process.flatMap(_ -> known.clusterMismatch(node))
                .map(why -> with(NodeHealth.UNHEALTHY, why))
                .orElseGet(() -> with(NodeHealth.REMOVED, LabMembership.nonMemberError(node)));
    }

    private NodeReport with(NodeHealth other, String why) {
        return new NodeReport(node, other, why, process, status);
    }

    private static NodeReport probe(LiveLab lab, NodeSpec node) {
        var process = lab.process(node);
        return notRunning(lab, node, process).orElseGet(() -> running(lab, node, process));
    }

    private static Optional<NodeReport> notRunning(
            LiveLab lab, NodeSpec node, Optional<NodeProcess> process) {
        if (process.isEmpty()) {
            return Optional.of(
                    lab.isProvisioned(node)
                            ? without(node, NodeHealth.STOPPED, "it is not running")
                            : without(node, NodeHealth.UNPROVISIONED, "it is not provisioned"));
        }
        return process.filter(NodeProcess::paused)
                .map(
                        _ ->
                                new NodeReport(
                                        node,
                                        NodeHealth.PAUSED,
                                        "it is paused",
                                        process,
                                        Optional.empty()));
    }

    private static NodeReport running(LiveLab lab, NodeSpec node, Optional<NodeProcess> process) {
        return switch (lab.client(node).status()) {
            case NodeResult.Success<NodeStatus>(var status) -> serving(lab, node, process, status);
            case NodeResult.Failure<NodeStatus>(var why) ->
                    lab.client(node)
                                    .healthError()
                                    .toOptional()
                                    .filter(it -> it.contains(CORRUPT))
                                    .isPresent()
                            ? corrupt(node, process, Optional.empty())
                            : new NodeReport(
                                    node, NodeHealth.UNREACHABLE, why, process, Optional.empty());
        };
    }

    private static NodeReport corrupt(
            NodeSpec node, Optional<NodeProcess> process, Optional<NodeStatus> status) {
        return new NodeReport(node, NodeHealth.CORRUPT, corruption(node), process, status);
    }

    private static NodeReport serving(
            LiveLab lab, NodeSpec node, Optional<NodeProcess> process, NodeStatus status) {
        var known = Optional.of(status);
        if (!status.knowsALeader()) {
            return new NodeReport(node, NodeHealth.UNHEALTHY, "it knows no leader", process, known);
        }
        if (status.isCorrupt()) {
            return corrupt(node, process, known);
        }
        return switch (lab.client(node).health()) {
            case NodeResult.Success<Boolean> _ ->
                    new NodeReport(node, NodeHealth.HEALTHY, "", process, known);
            case NodeResult.Failure<Boolean>(var why) -> {
                var reason = status.isFull() ? "the database is full" : why;
                yield new NodeReport(node, NodeHealth.UNHEALTHY, reason, process, known);
            }
        };
    }

    private static String corruption(NodeSpec node) {
        return "its data differs from the others', and it rejects requests: run `labctl replace %s`"
                .formatted(node.name());
    }

    private static NodeReport without(NodeSpec node, NodeHealth health, String reason) {
        return new NodeReport(node, health, reason, Optional.empty(), Optional.empty());
    }

    /** Whether neither starting nor waiting fixes it, so the user must see the reason. */
    public boolean needsIntervention() {
        return health == NodeHealth.CORRUPT
                || health == NodeHealth.REMOVED
                || (health == NodeHealth.UNREACHABLE && process.isEmpty()) // its machine is down
                || reason.startsWith(LabMembership.OTHER_CLUSTER)
                || reason.matches(".*(x509|tls): .*");
    }

    public boolean isHealthy() {
        return health == NodeHealth.HEALTHY;
    }

    /** Whether it participates in consensus, healthy or not. */
    public boolean isActive() {
        return status.filter(NodeStatus::knowsALeader).isPresent();
    }

    /** Whether writes are blocked until space is freed and the alarm is disarmed. */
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
