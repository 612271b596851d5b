package turtlelab.node.replica;

/** Thrown when the stored data does not fit into the heap. The message names a heap that suffices. */
public final class StateTooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    StateTooLargeException(String message) {
        super(message, null, false, false);
    }
}
