package turtlelab.node.state.auth;

/**
 * The authenticated user of a request.
 *
 * @param revision the auth revision at login
 */
public record AuthInfo(Method method, String name, long revision) {
    public static final AuthInfo ANONYMOUS = new AuthInfo(Method.NONE, "", 0);
    public static final AuthInfo INVALID_TOKEN = new AuthInfo(Method.BAD_TOKEN, "", 0);

    /** How the user was authenticated. */
    public enum Method {
        NONE,
        BAD_TOKEN,
        CERTIFICATE,
        /** Valid until the user's password changes. */
        LOGIN,
        /** For key access, valid until any account changes. */
        JWT,
        /** An internal request of the node. */
        NODE
    }

    /**
     * The node itself. Anonymous if there are no users, so that every release can read its entries.
     */
    public static AuthInfo node(Accounts accounts) {
        return accounts.areInUse() ? new AuthInfo(Method.NODE, "", 0) : ANONYMOUS;
    }

    /** This user for a long-lived call, which changes to other accounts must not invalidate. */
    public AuthInfo longLived() {
        return method == Method.JWT ? new AuthInfo(Method.LOGIN, name, revision) : this;
    }
}
