package turtlelab.labctl.lab.status;

import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.client.HealthProblem;

/**
 * The result of probing one node.
 *
 * @param reason a phrase that says why it is not healthy; empty if it is
 * @param hasServedRead whether it has just served a linearizable read, which takes the confirmation of a quorum
 */
public record NodeReport(
        NodeSpec node,
        Symptom symptom,
        String reason,
        Optional<NodeProcess> process,
        Optional<NodeStatus> status,
        boolean hasServedRead) {

    static NodeReport of(NodeSpec node, Symptom symptom) {
        return of(node, symptom, symptom.text());
    }

    static NodeReport of(NodeSpec node, Symptom symptom, String reason) {
        return new NodeReport(node, symptom, reason, Optional.empty(), Optional.empty(), false);
    }

    /** A node is healthy if its status shows no problem. */
    public static NodeReport of(NodeSpec node, NodeStatus status) {
        var symptom = Symptom.of(status.knowsALeader(), Optional.of(status));
        return new NodeReport(node, symptom, symptom.text(), Optional.empty(), Optional.of(status), false);
    }

    static NodeReport ofLostMachine(NodeSpec node, MachineLostException failure) {
        return of(node, Symptom.MACHINE_LOST, String.valueOf(failure.getMessage()));
    }

    NodeReport with(Symptom other) {
        return with(other, other.text());
    }

    NodeReport with(Symptom other, String why) {
        return new NodeReport(node, other, why, process, status, hasServedRead);
    }

    NodeReport with(HealthProblem problem) {
        var other = Symptom.of(problem);
        return other == Symptom.READ_FAILED ? with(other, problem.text()) : with(other);
    }

    NodeReport withProcess(Optional<NodeProcess> other) {
        return new NodeReport(node, symptom, reason, other, status, hasServedRead);
    }

    NodeReport withServedRead() {
        return new NodeReport(node, symptom, reason, process, status, true);
    }

    public NodeHealth health() {
        return symptom.health();
    }

    /** Whether another program answers at its address. */
    public boolean isDisplaced() {
        return symptom == Symptom.DISPLACED;
    }

    /** Whether it runs under the member ID of another node. */
    public boolean isCopy() {
        return symptom == Symptom.COPY;
    }

    public boolean hasLostMachine() {
        return symptom == Symptom.MACHINE_LOST;
    }

    /** Whether it is stopped because of an error, and not by a signal. */
    public boolean hasFailed() {
        return symptom == Symptom.EXITED;
    }

    /** Whether it runs, but is not seen to take part in a commit. */
    public boolean isCutOff() {
        return symptom == Symptom.NO_RESPONSE || symptom == Symptom.NO_LEADER || symptom == Symptom.READ_FAILED;
    }

    /** Its term; 0 if unknown. */
    public long term() {
        return status.map(NodeStatus::term).orElse(0L);
    }

    /** Whether neither starting nor waiting fixes it. */
    public boolean needsIntervention() {
        return switch (symptom) {
            case EXITED, DISPLACED, MACHINE_LOST, DIVERGED, DISPUTED, SHORT_LOG, COPY, OTHER_CLUSTER, REMOVED -> true;
            default -> false;
        };
    }

    public boolean isHealthy() {
        return symptom == Symptom.NONE;
    }

    /** Whether it knows a leader, in whatever cluster. */
    public boolean knowsALeader() {
        return status.filter(NodeStatus::knowsALeader).isPresent();
    }

    /** Whether writes are blocked until space is freed and the alarm is disarmed. */
    public boolean isFull() {
        return symptom == Symptom.FULL || status.filter(NodeStatus::isFull).isPresent();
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
