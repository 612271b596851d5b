package turtlelab.node.sim;

import java.util.ArrayList;
import java.util.List;

/**
 * A process pause: actions are queued until the process resumes.
 */
final class Pause {
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean on;

    boolean isOn() {
        return on;
    }

    /**
 * False if already paused.
 */
    boolean begin() {
        var begun = !on;
        on = true;
        return begun;
    }

    void end() {
        on = false;
        var actions = List.copyOf(waiting);
        waiting.clear();
        actions.forEach(this::unlessOn);
    }

    /**
 * Drops the queue when the process exits.
 */
    void forget() {
        on = false;
        waiting.clear();
    }

    void unlessOn(Runnable action) {
        if (on) {
            waiting.add(action);
        } else {
            action.run();
        }
    }
}
