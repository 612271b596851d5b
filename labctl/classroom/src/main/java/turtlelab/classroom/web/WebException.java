package turtlelab.classroom.web;

/** Thrown to fail a request with an HTTP status and a plain-text message. */
public final class WebException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String reason;

    public WebException(int status, String reason) {
        super(reason, null, false, false);
        this.status = status;
        this.reason = reason;
    }

    public int status() {
        return status;
    }

    public String reason() {
        return reason;
    }
}
