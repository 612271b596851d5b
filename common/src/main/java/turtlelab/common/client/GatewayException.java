package turtlelab.common.client;

/** Thrown when the cluster's gateway returns an error; the message is the server's. */
public final class GatewayException extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;

    public GatewayException(int status, String message) {
        super(message);
        this.status = status;
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** Whether the cluster has authentication on and does not accept the client's credentials. */
    public boolean isDenied() {
        return Login.isDenial(String.valueOf(getMessage()));
    }

    /** Whether a learner rejected a request that only voters serve. */
    public boolean isFromLearner() {
        return String.valueOf(getMessage()).contains("not supported for learner");
    }

    /** Whether the requested revision is no longer kept. */
    public boolean isCompacted() {
        return String.valueOf(getMessage()).contains("compacted");
    }

    /** Whether the request may still take effect. */
    public boolean isIndeterminate() {
        var text = String.valueOf(getMessage());
        return text.contains("timed out") || text.contains("leader changed");
    }

    /** Whether a later retry may succeed. */
    public boolean isRetryable() {
        var text = String.valueOf(getMessage());
        return text.contains("in sync with leader")
                || text.contains("unhealthy cluster")
                || text.contains("no leader")
                || text.contains("too many requests")
                || text.contains("another membership change")
                || isIndeterminate();
    }
}
