package turtlelab.features.process;

/** A receiver of a process's output and exit. One thread calls it. */
public interface OutputListener {
    OutputListener NONE = new OutputListener() {};

    /** Called before each look at the pipe. */
    default void beforeRead() {}

    /** Takes all that the pipe held, which may be nothing. */
    default void onRead(byte[] bytes) {}

    /** Called after the last output. */
    default void onExit(int code) {}
}
