package turtlelab.labctl.lab.status;

import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.labctl.client.HealthProblem;

/** What a probe has seen of a node. A symptom says nothing about its cause. */
public enum Symptom {
    NONE(NodeHealth.HEALTHY, ""),
    UNPROVISIONED(NodeHealth.UNPROVISIONED, "it is not provisioned"),
    STOPPED(NodeHealth.STOPPED, "it is not running"),
    EXITED(NodeHealth.STOPPED, "it exited with an error"),
    DISPLACED(NodeHealth.STOPPED, "another program answers at its address"),
    PAUSED(NodeHealth.PAUSED, "it is paused"),
    MACHINE_LOST(NodeHealth.UNREACHABLE, "its machine does not respond"),
    NO_RESPONSE(NodeHealth.UNREACHABLE, "it does not respond"),
    NO_LEADER(NodeHealth.UNHEALTHY, "it knows no leader"),
    READ_FAILED(NodeHealth.UNHEALTHY, "it names a leader, but a linearizable read fails"),
    FULL(NodeHealth.UNHEALTHY, "the NOSPACE alarm is raised"),
    CORRUPT_ALARM(NodeHealth.UNHEALTHY, "the CORRUPT alarm is raised"),
    DIVERGED(NodeHealth.CORRUPT, "its data differs from the others'"),
    DISPUTED(NodeHealth.UNHEALTHY, "the members' data differs, and no majority agrees"),
    SHORT_LOG(NodeHealth.UNHEALTHY, "its database is ahead of the Raft log, so it skips new writes"),
    COPY(NodeHealth.UNHEALTHY, "it runs on the data of another node"),
    OTHER_CLUSTER(NodeHealth.UNHEALTHY, "it belongs to another cluster"),
    REMOVED(NodeHealth.REMOVED, "it is not a member of the cluster");

    private final NodeHealth health;
    private final String text;

    Symptom(NodeHealth health, String text) {
        this.health = health;
        this.text = text;
    }

    /** The symptom in a node's status. The view learns of a leader before the status does. */
    public static Symptom of(boolean knowsALeader, Optional<NodeStatus> status) {
        if (!knowsALeader) {
            return NO_LEADER;
        }
        if (status.filter(NodeStatus::isCorrupt).isPresent()) {
            return DIVERGED;
        }
        return status.filter(NodeStatus::isFull).isPresent() ? FULL : NONE;
    }

    static Symptom of(HealthProblem problem) {
        return switch (problem.kind()) {
            case NO_SPACE -> FULL;
            case OWN_DATA_CORRUPT -> DIVERGED;
            case CORRUPT_ALARM -> CORRUPT_ALARM;
            case NO_LEADER -> NO_LEADER;
            case READ_FAILED -> READ_FAILED;
        };
    }

    public NodeHealth health() {
        return health;
    }

    /** Whether it concerns the node's data, so that a successful read does not rule it out. */
    public boolean isWrongData() {
        return this == DIVERGED || this == DISPUTED || this == SHORT_LOG;
    }

    /** A clause about the node; empty if it is healthy. */
    public String text() {
        return text;
    }
}
