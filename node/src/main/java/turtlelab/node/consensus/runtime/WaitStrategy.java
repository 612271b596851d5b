package turtlelab.node.consensus.runtime;

/** A strategy by which a thread sleeps until another wakes it. */
public interface WaitStrategy {
    /** Sleeps until woken or timed out; may return early. Owner thread only. */
    void sleep(long nanos);

    /** Ends the sleep, or the next one if there is none now. Any other thread. */
    void wake();
}
