package turtlelab.common.http;

import java.net.SocketTimeoutException;

/** Thrown when the server accepted the connection but did not respond in time. */
public final class ReadTimeoutException extends SocketTimeoutException {
    private static final long serialVersionUID = 1;

    ReadTimeoutException() {
        super("Read timed out");
    }
}
