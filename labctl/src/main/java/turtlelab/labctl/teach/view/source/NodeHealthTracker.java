package turtlelab.labctl.teach.view.source;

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
import turtlelab.labctl.lab.status.NodeReport;

/**
 * A tracker that combines a node's process state, status response and Raft inspector. The inspector
 * is more detailed and faster, so the status is published only when the inspector is silent.
 */
final class NodeHealthTracker {
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final String name;
    private final Clock time;
    private final Consumer<List<LabEvent>> listener;
    private Optional<Health> absence = Optional.empty();
    private Optional<NodeStatus> status = Optional.empty();
    private Optional<Long> lastContact = Optional.empty();
    private Optional<Long> lastInspected = Optional.empty();
    private boolean hasLeader;
    private boolean wasPolled;

    NodeHealthTracker(String name, Clock time, Consumer<List<LabEvent>> listener) {
        this.name = name;
        this.time = time;
        this.listener = listener;
    }

    /** Records a role reported by the Raft inspector. */
    synchronized void onRole(LabEvent.Role role) {
        lastInspected = Optional.of(time.nanos());
        publish(role);
    }

    /** Records a status response, with the leader's name. */
    synchronized void onStatus(NodeStatus now, Optional<String> leader) {
        status = Optional.of(now);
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
            lastContact = Optional.empty();
            lastInspected = Optional.empty();
            status = Optional.empty();
            wasPolled = true;
        }
        report();
    }

    /** Records that the node's machine is unreachable. */
    synchronized void onMachineLost() {
        absence = Optional.empty();
        report();
    }

    synchronized boolean isStopped() {
        return absence.equals(Optional.of(Health.STOPPED));
    }

    synchronized boolean hasInspector() {
        return isFresh(lastInspected);
    }

    /** The node's revision; empty unless it is in contact with a leader. */
    synchronized Optional<Long> revision() {
        return status.filter(it -> isFresh(lastContact) && hasLeader && !it.isLearner())
                .map(NodeStatus::revision);
    }

    private void publish(LabEvent.Role role, LabEvent... more) {
        lastContact = Optional.of(time.nanos());
        hasLeader = role.leader().isPresent();
        var events = Stream.concat(Stream.of(role), Stream.of(more));
        listener.accept(Stream.concat(events, state().stream()).toList());
    }

    /** Publishes the current state, which also changes when the last response gets stale. */
    synchronized void report() {
        state().ifPresent(it -> listener.accept(List.of(it)));
    }

    /** Empty until the first request has completed or timed out. */
    private Optional<LabEvent> state() {
        if (absence.isPresent()) {
            return Optional.of(new LabEvent.Node(name, absence.get(), ""));
        }
        if (isFresh(lastContact)) {
            var problem = NodeReport.findProblem(hasLeader, status);
            var health = problem.isEmpty() ? Health.HEALTHY : Health.UNHEALTHY;
            return Optional.of(new LabEvent.Node(name, health, problem));
        }
        return wasPolled || lastContact.isPresent()
                ? Optional.of(new LabEvent.Node(name, Health.UNKNOWN, "it does not respond"))
                : Optional.empty();
    }

    private boolean isFresh(Optional<Long> timestamp) {
        return timestamp.filter(it -> time.since(it).compareTo(MAX_AGE) < 0).isPresent();
    }

    private static LabEvent.RaftRole roleOf(NodeStatus status) {
        if (status.isLeader()) {
            return LabEvent.RaftRole.LEADER;
        }
        return status.isLearner() ? LabEvent.RaftRole.LEARNER : LabEvent.RaftRole.FOLLOWER;
    }
}
