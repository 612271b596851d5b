package turtlelab.features.process;

/** A receiver of a process's output and exit. One thread calls it. */
public interface OutputListener {
    /** What it has received. Any thread may read that. */
    ProcessOutput output();

    /** Called before each look at the pipe. */
    default void beforeRead() {}

    /** Takes all that the pipe held, which may be nothing. */
    void onRead(byte[] bytes);

    /** Called after the last output. */
    default void onExit(int code) {}
}
