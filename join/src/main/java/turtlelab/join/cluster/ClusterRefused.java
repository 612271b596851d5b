package turtlelab.join.cluster;

/**
 * Thrown when the cluster's gateway returns an error; the message is the server's.
 */
public final class ClusterRefused extends Exception {
    private static final long serialVersionUID = 1;

    public ClusterRefused(String message) {
        super(message);
    }

    /**
 * Whether a learner rejected a request that only voters serve.
 */
    boolean isOfLearner() {
        return String.valueOf(getMessage()).contains("not supported for learner");
    }

    /**
 * Whether the named member does not exist.
 */
    public boolean isOfUnknownMember() {
        return String.valueOf(getMessage()).contains("member not found");
    }

    /**
 * Whether the request may still take effect.
 */
    public boolean leavesOpen() {
        var text = String.valueOf(getMessage());
        return text.contains("timed out") || text.contains("leader changed");
    }

    /**
 * Whether a later retry may succeed.
 */
    public boolean passing() {
        var text = String.valueOf(getMessage());
        return text.contains("in sync with leader")
                || text.contains("unhealthy cluster")
                || text.contains("no leader")
                || text.contains("too many requests")
                || text.contains("another membership change")
                || leavesOpen();
    }
}
