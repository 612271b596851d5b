package turtlelab.common.membership.auto;

/**
 * The v3 keys that hold the state of automatic clustering. Keys that mgmt (2018) had keep their
 * paths, so that its users find them; the rest are under our own prefix.
 */
public final class AutoClusterKeys {
    /** mgmt's prefix. */
    public static final String MGMT = "/_mgmt/";

    /** Our own prefix. */
    public static final String OWN = "/_lab/auto/";

    /** Per host that offers to be a member: its peer URLs, under the host's lease. */
    public static final String VOLUNTEER = MGMT + "volunteer/";

    /** Per nominated host: its member's peer URLs, kept while it is a member. */
    public static final String NOMINATED = MGMT + "nominated/";

    /** Per host: its client URLs, under the host's lease. */
    public static final String ENDPOINTS = MGMT + "endpoints/";

    /** The target size, in mgmt's key of 2016. */
    public static final String SIZE_2016 = MGMT + "idealClusterSize";

    /** The target size, in mgmt's key from 2018 on. */
    public static final String SIZE_2018 = MGMT + "chooser/dynamicsize/idealclustersize";

    /** The last accepted size, which applies while a newer one is invalid. */
    public static final String SIZE = OWN + "size";

    /** Suspends all changes while it exists; its value is the reason. */
    public static final String PAUSED = OWN + "paused";

    /** Per host that must not be a member. It has no lease; an operator removes it. */
    public static final String REVOKED = OWN + "revoked/";

    /** Per nominated host that may start, under the start lease. */
    public static final String START = OWN + "start/";

    /** Per host that must not be nominated, under a lease as long as the penalty. */
    public static final String PENALTY = OWN + "penalty/";

    /** Per host: the number of recent failures, which expires with its lease. */
    public static final String FLAPS = OWN + "flaps/";

    /** Per host name: a token of the process that owns it, under the host's lease. */
    public static final String NAME = OWN + "name/";

    /** Per host: its zone, under the host's lease. */
    public static final String ZONE = OWN + "zone/";

    /** The decision log, keyed by a ten-digit sequence number. */
    public static final String LOG = OWN + "log/";

    /** The leader's current decision. */
    public static final String NOW = OWN + "now";

    /** A host name that mgmt reserves. */
    public static final String RESERVED_NAME = "_seed";

    private AutoClusterKeys() {}
}
