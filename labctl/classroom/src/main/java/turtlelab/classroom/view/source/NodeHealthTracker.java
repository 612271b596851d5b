package turtlelab.classroom.view.source;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEvent.Health;
import turtlelab.common.base.Clock;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.labctl.lab.status.Symptom;

/**
 * A tracker that combines a node's process state, status response and Raft inspector. The inspector
 * is more detailed and faster, so the status is published only when the inspector is silent.
 */
final class NodeHealthTracker {
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

    private final String name;
    private final Clock time;
    private final Consumer<List<LabEvent>> listener;
    private Optional<Health> absence = Optional.empty();
    private Optional<NodeStatus> status = Optional.empty();

    /** When the oldest status request without a response was sent. */
    private Optional<Long> unansweredSince = Optional.empty();

    private Optional<String> cause = Optional.empty();
    private boolean hasResponded;
    private boolean hasInspector;
    private boolean hasLeader;
    private boolean wasPolled;

    NodeHealthTracker(String name, Clock time, Consumer<List<LabEvent>> listener) {
        this.name = name;
        this.time = time;
        this.listener = listener;
    }

    /** Records a role reported by the Raft inspector; returns whether that was silent before. */
    synchronized boolean onRole(LabEvent.Role role) {
        boolean wasSilent = !hasInspector;
        hasInspector = true;
        publish(role);
        return wasSilent;
    }

    /** Records that the inspector is gone or its report is overdue; returns whether that is new. */
    synchronized boolean onInspectorSilent() {
        boolean isNew = hasInspector;
        hasInspector = false;
        return isNew;
    }

    /** Records that a status request is being sent. */
    synchronized void onRequest() {
        if (unansweredSince.isEmpty()) {
            unansweredSince = Optional.of(time.nanos());
        }
    }

    /** Records a status response, with the leader's name. */
    synchronized void onStatus(NodeStatus now, Optional<String> leader) {
        status = Optional.of(now);
        unansweredSince = Optional.empty();
        if (hasInspector()) {
            return;
        }
        publish(
                new LabEvent.Role(name, roleOf(now), now.term(), leader, Optional.empty()),
                new LabEvent.Log(name, Optional.empty(), now.commitIndex(), now.appliedIndex(), List.of()));
    }

    /** Records a failed status request. */
    synchronized void onNoResponse() {
        wasPolled = true;
    }

    /** Records the result of looking up the node's process. */
    synchronized void onProcess(Optional<NodeProcess> process) {
        absence = process.isEmpty()
                ? Optional.of(Health.STOPPED)
                : process.filter(NodeProcess::paused).map(_ -> Health.PAUSED);
        if (absence.isPresent()) {
            hasResponded = false;
            hasInspector = false;
            status = Optional.empty();
            cause = Optional.empty();
            wasPolled = true;
        }
        report();
    }

    /** Records that the node's machine is unreachable. */
    synchronized void onMachineLost() {
        absence = Optional.empty();
        report();
    }

    /** Records the diagnosed cause of the node's trouble, which is shown instead of its symptom. */
    synchronized void onDiagnosis(Optional<String> evidence) {
        cause = evidence;
        report();
    }

    /** Whether the node runs, but does not respond or reports a problem. */
    synchronized boolean hasSymptom() {
        return absence.isEmpty() && (!responds() || Symptom.of(hasLeader, status) != Symptom.NONE);
    }

    synchronized Optional<NodeStatus> status() {
        return status;
    }

    synchronized boolean isStopped() {
        return absence.equals(Optional.of(Health.STOPPED));
    }

    synchronized boolean hasInspector() {
        return hasInspector;
    }

    /** Whether the node's process is stopped or paused. */
    synchronized boolean isAbsent() {
        return absence.isPresent();
    }

    /** The node's revision; empty unless it is in contact with a leader. */
    synchronized Optional<Long> revision() {
        return status.filter(it -> responds() && hasLeader && !it.isLearner()).map(NodeStatus::revision);
    }

    private void publish(LabEvent.Role role, LabEvent... more) {
        hasResponded = true;
        unansweredSince = Optional.empty();
        hasLeader = role.leader().isPresent();
        var events = Stream.concat(Stream.of(role), Stream.of(more));
        listener.accept(Stream.concat(events, state().stream()).toList());
    }

    /** Publishes the current state, which also changes when a response becomes overdue. */
    synchronized void report() {
        state().ifPresent(it -> listener.accept(List.of(it)));
    }

    /** Empty until the first request has completed or timed out. */
    private Optional<LabEvent> state() {
        if (absence.isPresent()) {
            return Optional.of(new LabEvent.Node(name, absence.get(), ""));
        }
        if (responds()) {
            var problem = cause.orElse(Symptom.of(hasLeader, status).text());
            var health = problem.isEmpty() ? Health.HEALTHY : Health.UNHEALTHY;
            return Optional.of(new LabEvent.Node(name, health, problem));
        }
        return wasPolled || hasResponded
                ? Optional.of(new LabEvent.Node(name, Health.UNKNOWN, cause.orElse("it does not respond")))
                : Optional.empty();
    }

    private boolean responds() {
        boolean isOverdue = unansweredSince
                .filter(it -> time.since(it).compareTo(RESPONSE_TIMEOUT) >= 0)
                .isPresent();
        return hasInspector || (hasResponded && !isOverdue);
    }

    private static LabEvent.RaftRole roleOf(NodeStatus status) {
        if (status.isLeader()) {
            return LabEvent.RaftRole.LEADER;
        }
        return status.isLearner() ? LabEvent.RaftRole.LEARNER : LabEvent.RaftRole.FOLLOWER;
    }
}
