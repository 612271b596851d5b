package turtlelab.node.http.gateway;

/**
 * Thrown when a request body cannot be parsed as the expected message. The text is sent to the
 * client.
 */
final class BadJsonException extends Exception {
    private static final long serialVersionUID = 1;

    BadJsonException(String message) {
        super(message);
    }
}
