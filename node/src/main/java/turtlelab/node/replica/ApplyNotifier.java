package turtlelab.node.replica;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A list of listeners that are notified when newly applied state is readable. */
public final class ApplyNotifier {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public void add(Runnable listener) {
        listeners.add(listener);
    }

    /** Runs all listeners; none may block. */
    public void signal() {
        listeners.forEach(Runnable::run);
    }
}
