package turtlelab.node.replica.codec;

/** Thrown when a log entry is not a command in a known format. */
public final class MalformedCommandException extends Exception {
    private static final long serialVersionUID = 1;

    MalformedCommandException(String message) {
        super(message);
    }
}
