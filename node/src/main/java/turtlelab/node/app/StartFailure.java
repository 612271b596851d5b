package turtlelab.node.app;

/**
 * A startup failure that the operator can fix; the message says what is wrong.
 */
public final class StartFailure extends Exception {
    private static final long serialVersionUID = 1;

    StartFailure(String message) {
        super(message);
    }

    StartFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
