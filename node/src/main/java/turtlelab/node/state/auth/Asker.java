package turtlelab.node.state.auth;

/**
 * The authenticated user of a request.
 * @param revision the auth revision at login
 */
public record Asker(Proof proof, String name, long revision) {
    public static final Asker NOBODY = new Asker(Proof.NONE, "", 0);
    public static final Asker IMPOSTOR = new Asker(Proof.BAD_TOKEN, "", 0);

    /**
 * How the user was authenticated.
 */
    public enum Proof {
        NONE,
        BAD_TOKEN,
        CERTIFICATE,
        /**
 * Valid until the user's password changes.
 */
        LOGIN,
        /**
 * For key access, valid until any account changes.
 */
        JWT,
        /**
 * An internal request of the node.
 */
        NODE
    }

    /**
 * The node itself. Anonymous if there are no users, so that every release can read its entries.
 */
    public static Asker node(Accounts accounts) {
        return accounts.areInUse() ? new Asker(Proof.NODE, "", 0) : NOBODY;
    }

    /**
 * This user for a long-lived call, which changes to other accounts must not invalidate.
 */
    public Asker lasting() {
        return proof == Proof.JWT ? new Asker(Proof.LOGIN, name, revision) : this;
    }
}
