package turtlelab.node.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.node.state.Result;
import turtlelab.node.state.v2.V2Result;

/**
 * A buffer that collects the v2 results of a batch and publishes them to listeners. Apply thread.
 */
final class V2News {
    private final List<V2Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<V2Result> answers = new ArrayList<>();

    /** Any thread. */
    void listen(V2Listener listener) {
        listeners.add(listener);
    }

    void note(Result result) {
        if (result instanceof Result.V2(var answer) && !listeners.isEmpty()) {
            answers.add(answer);
        }
    }

    /**
 * Publishes the results, once the batch is visible to readers.
 */
    void tell() {
        if (!answers.isEmpty()) {
            listeners.forEach(listener -> listener.happened(answers));
            answers.clear();
        }
    }

    /**
 * Reports that a snapshot replaced the tree.
 */
    void replaced() {
        listeners.forEach(V2Listener::replaced);
    }
}
