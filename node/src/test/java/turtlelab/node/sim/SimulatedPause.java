package turtlelab.node.sim;

import java.util.ArrayList;
import java.util.List;

/** A process pause: actions are queued until the process resumes. */
final class SimulatedPause {
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean on;

    boolean isPaused() {
        return on;
    }

    /** False if already paused. */
    boolean begin() {
        var begun = !on;
        on = true;
        return begun;
    }

    void end() {
        on = false;
        var actions = List.copyOf(waiting);
        waiting.clear();
        actions.forEach(this::runOrDefer);
    }

    /** Drops the queue when the process exits. */
    void forget() {
        on = false;
        waiting.clear();
    }

    void runOrDefer(Runnable action) {
        if (on) {
            waiting.add(action);
        } else {
            action.run();
        }
    }
}
