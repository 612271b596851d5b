package turtlelab.node.state;

/**
 * Why the v3 state or its guards refuse a request: the same on every member. Wire codes and texts
 * are one table in the API packages.
 */
public enum Rejection {
    EMPTY_KEY,
    KEY_NOT_FOUND,
    VALUE_PROVIDED,
    LEASE_PROVIDED,
    TOO_MANY_OPERATIONS,
    DUPLICATE_KEY,
    COMPACTED,
    FUTURE_REVISION,
    LEASE_NOT_FOUND,
    LEASE_EXISTS,
    LEASE_TTL_TOO_LARGE,
    REQUEST_TOO_LARGE,
    /** The response does not fit into memory. A write has still been applied. */
    ANSWER_TOO_LARGE,
    NO_SPACE,
    /**
     * This member has no memory left for v2 keys; decided before the proposal, like the next two.
     */
    V2_FULL,
    ACCOUNTS_FULL,
    TOO_MANY_ALARMS,
    CORRUPT,
    MEMBER_NOT_FOUND,
    MEMBER_EXISTS,
    PEER_URL_EXISTS,
    BAD_MEMBER_URLS,
    NOT_ENOUGH_STARTED_MEMBERS,
    UNHEALTHY_CLUSTER,
    NOT_A_LEARNER,
    LEARNER_NOT_READY,
    TOO_MANY_LEARNERS,
    NOT_LEADER,
    BAD_TRANSFEREE,
    USER_EMPTY,
    ROLE_EMPTY,
    INVALID_AUTH_CHANGE,
    OLD_AUTH_REVISION,
    INVALID_TOKEN,
    PERMISSION_DENIED,
    NO_ROOT_USER,
    NO_ROOT_ROLE,
    USER_EXISTS,
    USER_NOT_FOUND,
    ROLE_EXISTS,
    ROLE_NOT_FOUND,
    ROLE_NOT_GRANTED,
    NOT_PERMITTED
}
