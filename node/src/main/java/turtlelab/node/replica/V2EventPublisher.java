package turtlelab.node.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.v2.V2Result;

/**
 * A buffer that collects the v2 results of a batch and publishes them to listeners. Apply thread.
 */
final class V2EventPublisher {
    private final List<V2Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<V2Result> results = new ArrayList<>();

    /** Any thread. */
    void listen(V2Listener listener) {
        listeners.add(listener);
    }

    void add(ApplyResult result) {
        if (result instanceof ApplyResult.V2(var v2Result) && !listeners.isEmpty()) {
            results.add(v2Result);
        }
    }

    /** Publishes the results, once the batch is visible to readers. */
    void publish() {
        if (!results.isEmpty()) {
            listeners.forEach(listener -> listener.onResults(results));
            results.clear();
        }
    }

    /** Reports that a snapshot replaced the tree. */
    void replaced() {
        listeners.forEach(V2Listener::replaced);
    }
}
