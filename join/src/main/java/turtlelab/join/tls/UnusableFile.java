package turtlelab.join.tls;

/**
 * Thrown when a TLS file cannot be used. The message names the file and the fix.
 */
public final class UnusableFile extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UnusableFile(String message) {
        super(message);
    }

    UnusableFile(String message, Exception cause) {
        super(message, cause);
    }
}
