package turtlelab.node.http.gateway;

import io.grpc.Status;
import turtlelab.node.grpc.EtcdError;

/**
 * Thrown when a request body cannot be parsed as the expected message. The text is sent to the
 * client.
 */
final class BadJsonException extends Exception {
    private static final long serialVersionUID = 1;

    private final Status.Code code;

    BadJsonException(String message) {
        super(message);
        this.code = Status.Code.INVALID_ARGUMENT;
    }

    BadJsonException(EtcdError error) {
        super(error.text());
        this.code = error.code();
    }

    Status.Code code() {
        return code;
    }
}
