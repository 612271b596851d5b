package turtlelab.node.base.concurrent;

/** A task that runs periodically until it is closed. */
public interface PeriodicTask extends AutoCloseable {
    /** Runs it now instead of at the next interval. */
    void wake();

    @Override
    void close();
}
