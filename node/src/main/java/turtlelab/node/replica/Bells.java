package turtlelab.node.replica;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A list of listeners that are notified when newly applied state is readable.
 */
public final class Bells {
    private final List<Runnable> bells = new CopyOnWriteArrayList<>();

    public void add(Runnable bell) {
        bells.add(bell);
    }

    /**
 * Runs all listeners; none may block.
 */
    public void ring() {
        bells.forEach(Runnable::run);
    }
}
