package turtlelab.join.cluster;

/** The cluster answered, and the answer was no; the message is its own. */
public final class ClusterRefused extends Exception {
    private static final long serialVersionUID = 1;

    public ClusterRefused(String message) {
        super(message);
    }

    /** Whether a member without a vote said it, which leaves to others what was asked of it. */
    boolean isOfLearner() {
        return String.valueOf(getMessage()).contains("not supported for learner");
    }

    /** Whether the member that was named is none, or none any more. */
    public boolean isOfUnknownMember() {
        return String.valueOf(getMessage()).contains("member not found");
    }

    /** Whether what was asked may be carried out all the same. */
    public boolean leavesOpen() {
        var text = String.valueOf(getMessage());
        return text.contains("timed out") || text.contains("leader changed");
    }

    /** Whether asking again a little later may help. */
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
