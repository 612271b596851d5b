package turtlelab.labctl.lab.status;

import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;

/**
 * The result of probing one node.
 *
 * @param reason a phrase that says why it is not healthy; empty if it is
 */
public record NodeReport(
        NodeSpec node, NodeHealth health, String reason, Optional<NodeProcess> process, Optional<NodeStatus> status) {

    private static final String EXITED = "it exited with an error: ";

    static NodeReport of(NodeSpec node, NodeHealth health, String reason) {
        return new NodeReport(node, health, reason, Optional.empty(), Optional.empty());
    }

    /** A node is healthy if its status shows no problem. */
    public static NodeReport of(NodeSpec node, NodeStatus status) {
        var report = new NodeReport(node, NodeHealth.HEALTHY, "", Optional.empty(), Optional.of(status));
        if (!status.knowsALeader()) {
            return report.with(NodeHealth.UNHEALTHY, "it knows no leader");
        }
        if (status.isCorrupt()) {
            return report.asCorrupt();
        }
        return status.isFull() ? report.with(NodeHealth.UNHEALTHY, "the database is full") : report;
    }

    static NodeReport ofStopped(NodeSpec node, Optional<String> exitError) {
        return of(node, NodeHealth.STOPPED, exitError.map(EXITED::concat).orElse("it is not running"));
    }

    static NodeReport ofLostMachine(NodeSpec node, MachineLostException failure) {
        return of(node, NodeHealth.UNREACHABLE, String.valueOf(failure.getMessage()));
    }

    NodeReport with(NodeHealth other, String why) {
        return new NodeReport(node, other, why, process, status);
    }

    NodeReport withProcess(Optional<NodeProcess> other) {
        return new NodeReport(node, health, reason, other, status);
    }

    NodeReport asCorrupt() {
        return with(
                NodeHealth.CORRUPT,
                "its data differs from the others', and it rejects requests: "
                        + "run `labctl replace %s`".formatted(node.name()));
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

    /** Whether it is stopped because of an error, and not by a signal. */
    public boolean hasFailed() {
        return reason.startsWith(EXITED);
    }

    /** What to do about a node that {@link #hasFailed}. */
    public String failureFix() {
        var fix = "remove the cause and run `labctl start %1$s`; if it is the node's data, run `labctl replace %1$s`,"
                + " or without a quorum of other members restore a snapshot";
        return fix.formatted(node.name());
    }

    /** Its term; 0 if unknown. */
    public long term() {
        return status.map(NodeStatus::term).orElse(0L);
    }

    /** Whether neither starting nor waiting fixes it, so the user must see the reason. */
    public boolean needsIntervention() {
        return hasFailed()
                || health == NodeHealth.CORRUPT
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
