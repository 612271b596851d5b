package turtlelab.common.tls;

/** Thrown when a TLS file cannot be used. The message names the file and the fix. */
public final class TlsFileException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public TlsFileException(String message) {
        super(message);
    }

    public TlsFileException(String message, Exception cause) {
        super(message, cause);
    }
}
