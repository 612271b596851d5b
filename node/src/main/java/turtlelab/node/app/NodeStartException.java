package turtlelab.node.app;

/** A startup failure that the operator can fix; the message says what is wrong. */
public final class NodeStartException extends Exception {
    private static final long serialVersionUID = 1;

    NodeStartException(String message) {
        super(message);
    }

    NodeStartException(String message, Throwable cause) {
        super(message, cause);
    }
}
