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

    static final String FULL = "the database is full";

    private static final String CORRUPT = "its data differs from the others'";
    private static final String COPY = "it runs on the data of ";
    private static final String DISPLACED = "another program answers at its address";
    private static final String EXITED = "it exited with an error: ";

    static NodeReport of(NodeSpec node, NodeHealth health, String reason) {
        return new NodeReport(node, health, reason, Optional.empty(), Optional.empty());
    }

    /** A node is healthy if its status shows no problem. */
    public static NodeReport of(NodeSpec node, NodeStatus status) {
        var problem = findProblem(status.knowsALeader(), Optional.of(status));
        var health = problem.isEmpty() ? NodeHealth.HEALTHY : NodeHealth.UNHEALTHY;
        var report = new NodeReport(node, health, problem, Optional.empty(), Optional.of(status));
        return problem.equals(CORRUPT) ? report.asCorrupt() : report;
    }

    /** Why a node that responds is not healthy; empty if it is. The view learns of a leader before the status does. */
    public static String findProblem(boolean knowsALeader, Optional<NodeStatus> status) {
        if (!knowsALeader) {
            return "it knows no leader";
        }
        if (status.filter(NodeStatus::isCorrupt).isPresent()) {
            return CORRUPT;
        }
        return status.filter(NodeStatus::isFull).isPresent() ? FULL : "";
    }

    static NodeReport ofDisplaced(NodeSpec node) {
        return of(node, NodeHealth.STOPPED, DISPLACED);
    }

    /** Whether another program answers at its address. */
    public boolean isDisplaced() {
        return reason.equals(DISPLACED);
    }

    NodeReport asCopyOf(String other) {
        return with(NodeHealth.UNHEALTHY, COPY + other);
    }

    /** Whether it runs under the member ID of another node. */
    public boolean isCopy() {
        return reason.startsWith(COPY);
    }

    boolean isInOtherCluster() {
        return reason.startsWith(LabMembership.OTHER_CLUSTER);
    }

    public boolean hasLostMachine() {
        return health == NodeHealth.UNREACHABLE && process.isEmpty();
    }

    boolean hasCertificateError() {
        return reason.matches(".*(x509|tls): .*");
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
                CORRUPT + ", and it rejects requests: run `labctl replace %s`".formatted(node.name()));
    }

    /** Reclassifies an unhealthy node that is not a member of the cluster. */
    NodeReport withMembership(LabMembership known) {
        return switch (health) {
            case STOPPED, UNREACHABLE, UNHEALTHY -> known.has(node) || isDisplaced() ? this : asNonMember(known);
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

    /** Its term; 0 if unknown. */
    public long term() {
        return status.map(NodeStatus::term).orElse(0L);
    }

    /** Whether neither starting nor waiting fixes it, so the user must see the reason. */
    public boolean needsIntervention() {
        return hasFailed()
                || health == NodeHealth.CORRUPT
                || health == NodeHealth.REMOVED
                || hasLostMachine()
                || isInOtherCluster()
                || isCopy()
                || isDisplaced()
                || hasCertificateError();
    }

    public boolean isHealthy() {
        return health == NodeHealth.HEALTHY;
    }

    /** Whether it knows a leader, in whatever cluster. */
    public boolean knowsALeader() {
        return status.filter(NodeStatus::knowsALeader).isPresent();
    }

    /** Whether writes are blocked until space is freed and the alarm is disarmed. */
    public boolean isFull() {
        return reason.equals(FULL) || status.filter(NodeStatus::isFull).isPresent();
    }

    public boolean isLeader() {
        return status.filter(NodeStatus::isLeader).isPresent();
    }

    /** Its role in a word, {@code -} where it cannot be known. */
    public String role() {
        return status.map(NodeReport::role).orElse("-");
    }

    static String role(NodeStatus status) {
        if (status.isLearner()) {
            return "learner";
        }
        if (status.isLeader()) {
            return "leader";
        }
        return status.knowsALeader() ? "follower" : "no leader";
    }
}
