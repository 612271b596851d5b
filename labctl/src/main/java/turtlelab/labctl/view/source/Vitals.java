package turtlelab.labctl.view.source;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Event.Condition;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.join.base.Clock;
import turtlelab.labctl.client.NodeStatus;

/**
 * A tracker that combines a node's process state, status response and Raft inspector. The inspector is more detailed and faster, so the status is published only when the inspector is silent.
 */
final class Vitals {
    private static final Duration FRESH = Duration.ofSeconds(1);

    private final String name;
    private final Clock time;
    private final Consumer<List<Event>> listener;
    private Optional<Condition> absence = Optional.empty();
    private Optional<NodeStatus> status = Optional.empty();
    private Optional<Long> heard = Optional.empty();
    private Optional<Long> seenByLens = Optional.empty();
    private boolean knowsALeader;
    private boolean wasAsked;

    Vitals(String name, Clock time, Consumer<List<Event>> listener) {
        this.name = name;
        this.time = time;
        this.listener = listener;
    }

    /**
 * Records a role reported by the Raft inspector.
 */
    synchronized void seen(Event.Role role) {
        seenByLens = Optional.of(time.nanos());
        take(role);
    }

    /**
 * Records a status response, with the leader's name.
 */
    synchronized void answered(NodeStatus now, Optional<String> leader) {
        status = Optional.of(now);
        if (hasLens()) {
            return;
        }
        take(
                new Event.Role(name, office(now), now.term(), leader, Optional.empty()),
                new Event.Log(
                        name, Optional.empty(), now.commitIndex(), now.appliedIndex(), List.of()));
    }

    /**
 * Records a failed status request.
 */
    synchronized void silent() {
        wasAsked = true;
    }

    /**
 * Records the result of looking up the node's process.
 */
    synchronized void found(Optional<NodeProcess> process) {
        absence =
                process.isEmpty()
                        ? Optional.of(Condition.STOPPED)
                        : process.filter(NodeProcess::paused).map(_ -> Condition.PAUSED);
        if (absence.isPresent()) {
            heard = Optional.empty();
            seenByLens = Optional.empty();
            status = Optional.empty();
            wasAsked = true;
        }
        report();
    }

    /**
 * Records that the node's machine is unreachable.
 */
    synchronized void lost() {
        absence = Optional.empty();
        report();
    }

    synchronized boolean hasLens() {
        return isFresh(seenByLens);
    }

    /**
 * The node's revision; empty unless it is in contact with a leader.
 */
    synchronized Optional<Long> revision() {
        return status.filter(it -> isFresh(heard) && knowsALeader && !it.isLearner())
                .map(NodeStatus::revision);
    }

    private void take(Event.Role role, Event... more) {
        heard = Optional.of(time.nanos());
        knowsALeader = role.leader().isPresent();
        var told = Stream.concat(Stream.of(role), Stream.of(more));
        listener.accept(Stream.concat(told, state().stream()).toList());
    }

    /**
 * Publishes the current state, which also changes when the last response gets stale.
 */
    synchronized void report() {
        state().ifPresent(it -> listener.accept(List.of(it)));
    }

    /**
 * Empty until the first request has completed or timed out.
 */
    private Optional<Event> state() {
        if (absence.isPresent()) {
            return Optional.of(new Event.Node(name, absence.get(), ""));
        }
        if (isFresh(heard)) {
            var complaint = complaint();
            var condition = complaint.isEmpty() ? Condition.HEALTHY : Condition.UNHEALTHY;
            return Optional.of(new Event.Node(name, condition, complaint));
        }
        return wasAsked || heard.isPresent()
                ? Optional.of(new Event.Node(name, Condition.UNKNOWN, "it does not respond"))
                : Optional.empty();
    }

    private String complaint() {
        if (!knowsALeader) {
            return "it has no leader";
        }
        if (status.filter(NodeStatus::isCorrupt).isPresent()) {
            return "its data differ from the others'";
        }
        return status.filter(NodeStatus::isFull).isPresent() ? "the database is full" : "";
    }

    private boolean isFresh(Optional<Long> reading) {
        return reading.filter(it -> time.since(it).compareTo(FRESH) < 0).isPresent();
    }

    private static Event.Office office(NodeStatus status) {
        if (status.isLeader()) {
            return Event.Office.LEADER;
        }
        return status.isLearner() ? Event.Office.LEARNER : Event.Office.FOLLOWER;
    }
}
