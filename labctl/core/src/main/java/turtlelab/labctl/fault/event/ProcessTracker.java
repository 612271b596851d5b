package turtlelab.labctl.fault.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.labctl.fault.event.ProcessEvent.Explanation;
import turtlelab.labctl.fault.event.ProcessEvent.Kind;

/** A tracker that turns lookups of one node's process into events. Thread-safe. */
final class ProcessTracker {
    private final String node;
    private final FaultTracker faults;
    private Optional<NodeProcess> known = Optional.empty();
    private boolean hasLooked;
    private boolean wasObservable;
    private boolean hasMissedAResponse;
    private long lastSeen;

    ProcessTracker(String node, FaultTracker faults) {
        this.node = node;
        this.faults = faults;
    }

    /**
     * Takes one lookup, and returns what has changed since the last.
     *
     * @param isObservable false if the machine does not respond, or labctl has not started the process
     * @param asked when the lookup began
     */
    synchronized List<ProcessEvent> update(Optional<NodeProcess> now, boolean isObservable, long asked) {
        var events = new ArrayList<ProcessEvent>();
        if (hasLooked) {
            compare(now, isObservable && wasObservable, events);
        } else if (now.isEmpty()) {
            events.add(new ProcessEvent(Kind.FOUND_STOPPED, Explanation.NONE, asked));
        }
        known = now;
        hasLooked = true;
        wasObservable = isObservable;
        hasMissedAResponse = false;
        lastSeen = asked;
        return events;
    }

    private void compare(Optional<NodeProcess> now, boolean isObservable, List<ProcessEvent> events) {
        boolean isSame = now.map(NodeProcess::pid).equals(known.map(NodeProcess::pid));
        if (!isSame && known.isPresent()) {
            var explanation = faults.explainExit(node, lastSeen);
            boolean isUnknown = explanation != Explanation.FAULT && !isObservable;
            events.add(new ProcessEvent(Kind.EXITED, isUnknown ? Explanation.UNOBSERVABLE : explanation, lastSeen));
        }
        if (!isSame && now.isPresent()) {
            events.add(new ProcessEvent(Kind.STARTED, Explanation.NONE, lastSeen));
        }
        boolean wasPaused = isSame && known.filter(NodeProcess::paused).isPresent();
        boolean isPaused = now.filter(NodeProcess::paused).isPresent();
        if (isPaused && !wasPaused) {
            events.add(new ProcessEvent(Kind.PAUSED, faults.explainPause(node, lastSeen), lastSeen));
        } else if (wasPaused && !isPaused) {
            events.add(new ProcessEvent(Kind.RESUMED, Explanation.NONE, lastSeen));
        }
    }

    /** Lookups on a machine are rare. Between them, an unbroken series of responses shows that the process ran. */
    synchronized void recordStatusRequest(boolean hasResponse, long asked) {
        hasMissedAResponse |= !hasResponse;
        if (!hasMissedAResponse && asked - lastSeen > 0) {
            lastSeen = asked;
        }
    }
}
