package turtlelab.node.consensus.runtime;

/**
 * The thread that runs the Raft engine. It may also serve the peer sockets, so that messages need
 * no hand-off between threads.
 */
public interface EngineThread extends WaitStrategy {
    /** Runs the body once on the thread; returns immediately. */
    void start(Runnable body);

    /** Does the thread's other pending work without blocking. Only the body may call it. */
    void runPending();
}
