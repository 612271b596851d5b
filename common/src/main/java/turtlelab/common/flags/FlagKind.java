package turtlelab.common.flags;

/** The type of a flag's value. */
public enum FlagKind {
    TEXT,
    /** May be repeated; split at commas, semicolons and spaces. */
    LIST,
    BOOL,
    /** Zero or a positive whole number. */
    UINT,
    INT,
    /** Go's form: {@code 100ms}, {@code 1h30m}. */
    DURATION,
    /** A comma-separated list of URLs; may be empty. */
    URLS,
    /** The same, but Unix socket URLs are also allowed. */
    CLIENT_URLS,
    /** A comma-separated list of URLs and {@code *}. */
    ORIGINS,
    /** {@code new} or {@code existing}. */
    CLUSTER_STATE,
    /** {@code exit} or {@code proxy}. */
    FALLBACK,
    /** {@code off}, {@code readonly} or {@code on}. */
    PROXY;
}
