package turtlelab.node.state.auth;

/**
 * Whose a request is.
 *
 * @param revision of the accounts when he logged in
 */
public record Asker(Proof proof, String name, long revision) {
    public static final Asker NOBODY = new Asker(Proof.NONE, "", 0);
    public static final Asker IMPOSTOR = new Asker(Proof.BAD_TOKEN, "", 0);

    /** How that is known. */
    public enum Proof {
        NONE,
        BAD_TOKEN,
        CERTIFICATE,
        /** Good until his password changes. */
        LOGIN,
        /** For keys it is good until any account changes. */
        JWT,
        /** One of the node's own duties. */
        NODE
    }

    /** The node itself. Without users its entries stay as members of every release read them. */
    public static Asker node(Accounts accounts) {
        return accounts.areInUse() ? new Asker(Proof.NODE, "", 0) : NOBODY;
    }

    /** The same in a call that lasts, and that others' accounts are not to end. */
    public Asker lasting() {
        return proof == Proof.JWT ? new Asker(Proof.LOGIN, name, revision) : this;
    }
}
