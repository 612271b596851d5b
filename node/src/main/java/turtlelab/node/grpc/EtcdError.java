package turtlelab.node.grpc;

import static io.grpc.Status.Code.DATA_LOSS;
import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static io.grpc.Status.Code.INVALID_ARGUMENT;
import static io.grpc.Status.Code.NOT_FOUND;
import static io.grpc.Status.Code.OUT_OF_RANGE;
import static io.grpc.Status.Code.RESOURCE_EXHAUSTED;
import static io.grpc.Status.Code.UNAVAILABLE;
import static io.grpc.Status.Code.UNIMPLEMENTED;
import static io.grpc.Status.Code.UNKNOWN;

import io.grpc.Status;
import turtlelab.node.consensus.ChangeRefusal;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.Rejection;

/**
 * An error of the v3 API: its gRPC status code and exact text. The gateway derives the HTTP status
 * from the code. A few have no equivalent in etcd.
 */
public enum EtcdError {
    EMPTY_KEY(INVALID_ARGUMENT, "key is not provided"),
    KEY_NOT_FOUND(INVALID_ARGUMENT, "key not found"),
    VALUE_PROVIDED(INVALID_ARGUMENT, "value is provided"),
    LEASE_PROVIDED(INVALID_ARGUMENT, "lease is provided"),
    TOO_MANY_OPERATIONS(INVALID_ARGUMENT, "too many operations in txn request"),
    DUPLICATE_KEY(INVALID_ARGUMENT, "duplicate key given in txn request"),
    BAD_MEMBER_URLS(INVALID_ARGUMENT, "given member URLs are invalid"),
    REQUEST_TOO_LARGE(INVALID_ARGUMENT, "request is too large"),

    COMPACTED(OUT_OF_RANGE, "mvcc: required revision has been compacted"),
    FUTURE_REVISION(OUT_OF_RANGE, "mvcc: required revision is a future revision"),

    LEASE_NOT_FOUND(NOT_FOUND, "requested lease not found"),
    LEASE_EXISTS(FAILED_PRECONDITION, "lease already exists"),
    LEASE_TTL_TOO_LARGE(OUT_OF_RANGE, "too large lease TTL"),
    MEMBER_NOT_FOUND(NOT_FOUND, "member not found"),

    NO_SPACE(RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),
    TOO_MANY_REQUESTS(RESOURCE_EXHAUSTED, "too many requests"),
    ANSWER_TOO_LARGE(RESOURCE_EXHAUSTED, "response too large; request less, or raise the heap (TURTLED_HEAP)"),
    TOO_MANY_ELEMENTS(RESOURCE_EXHAUSTED, "request has too many elements; split it, or raise the heap (TURTLED_HEAP)"),
    V2_FULL(RESOURCE_EXHAUSTED, "no memory for more v2 keys; delete some, or raise the heap (TURTLED_HEAP)"),
    ACCOUNTS_FULL(
            RESOURCE_EXHAUSTED,
            "no memory for more users, roles or permissions; delete some, or raise the heap (TURTLED_HEAP)"),
    TOO_MANY_STREAMS(
            RESOURCE_EXHAUSTED,
            "too many requests: too many open streams; close some, or raise the heap (TURTLED_HEAP)"),
    TOO_MANY_ALARMS(RESOURCE_EXHAUSTED, "too many alarms; disarm some"),

    /** These two have the code Unknown, since clients take ResourceExhausted to mean that nothing was done. */
    APPLIED_BUT_TOO_LARGE(UNKNOWN, "the write was applied, but has a response too large for the heap (TURTLED_HEAP)"),
    APPLIED_BUT_COMPACTED(UNKNOWN, "the write was applied, but a compaction has removed the values of its response"),

    MEMBER_EXISTS(FAILED_PRECONDITION, "member ID already exist"),
    PEER_URL_EXISTS(FAILED_PRECONDITION, "Peer URLs already exists"),
    NOT_A_LEARNER(FAILED_PRECONDITION, "can only promote a learner member"),
    LEARNER_NOT_READY(FAILED_PRECONDITION, "can only promote a learner member which is in sync with leader"),
    TOO_MANY_LEARNERS(FAILED_PRECONDITION, "too many learner members in cluster"),
    NOT_LEADER(FAILED_PRECONDITION, "not leader"),
    BAD_TRANSFEREE(FAILED_PRECONDITION, "bad leader transferee"),

    NO_LEADER(UNAVAILABLE, "no leader"),
    STOPPED(UNAVAILABLE, "server stopped"),
    TIMED_OUT(UNAVAILABLE, "request timed out"),
    LEADER_LOST(UNAVAILABLE, "request timed out, possibly due to previous leader failure"),
    UNHEALTHY_CLUSTER(UNAVAILABLE, "unhealthy cluster"),
    LEARNER_CANNOT(UNAVAILABLE, "rpc not supported for learner"),

    CORRUPT(DATA_LOSS, "corrupt cluster"),
    USER_EMPTY(INVALID_ARGUMENT, "user name is empty"),
    ROLE_EMPTY(INVALID_ARGUMENT, "role name is empty"),
    INVALID_AUTH_CHANGE(INVALID_ARGUMENT, "invalid auth management"),
    OLD_AUTH_REVISION(INVALID_ARGUMENT, "revision of auth store is old"),
    INVALID_TOKEN(Status.Code.UNAUTHENTICATED, "invalid auth token"),
    PERMISSION_DENIED(Status.Code.PERMISSION_DENIED, "permission denied"),
    NO_ROOT_USER(FAILED_PRECONDITION, "root user does not exist"),
    NO_ROOT_ROLE(FAILED_PRECONDITION, "root user does not have root role"),
    USER_EXISTS(FAILED_PRECONDITION, "user name already exists"),
    USER_NOT_FOUND(FAILED_PRECONDITION, "user name not found"),
    ROLE_EXISTS(FAILED_PRECONDITION, "role name already exists"),
    ROLE_NOT_FOUND(FAILED_PRECONDITION, "role name not found"),
    ROLE_NOT_GRANTED(FAILED_PRECONDITION, "role is not granted to the user"),
    NOT_PERMITTED(FAILED_PRECONDITION, "permission is not granted to the role"),
    AUTH_OFF(FAILED_PRECONDITION, "authentication is not enabled"),
    AUTH_FAILED(INVALID_ARGUMENT, "authentication failed, invalid user ID or password"),
    NO_PERMISSION_GIVEN(INVALID_ARGUMENT, "permission not given"),
    HAS_NO_PASSWORD(
            UNKNOWN.toStatus().withDescription("auth: authentication failed, password was given for no password user")),
    CANNOT_SIGN(UNKNOWN.toStatus().withDescription("auth: token signing attempted with verify-only key")),

    /** etcd hands the client's error object back, which gRPC turns into Unknown (B.6). */
    NOT_ENOUGH_STARTED_MEMBERS(UNKNOWN, "re-configuration failed due to not enough started members"),

    /** The error for a lost lease from etcd's embedded client, which serves locks and elections. */
    SESSION_EXPIRED(UNKNOWN.toStatus().withDescription("mutex: session is expired")),
    NO_LEASE_FOR_LOCK(UNKNOWN, "requested lease not found"),
    NO_LOCK_KEY(UNKNOWN, "key is not provided"),
    NO_USER_FOR_LOCK(UNKNOWN, "user name is empty"),
    NO_RIGHT_TO_LOCK(UNKNOWN, "permission denied"),
    NOT_ELECTED(UNKNOWN.toStatus().withDescription("election: not leader")),
    NOBODY_ELECTED(UNKNOWN.toStatus().withDescription("election: no leader")),
    NO_LEADER_FIELD(UNKNOWN.toStatus().withDescription("\"leader\" field must be provided")),

    AUTH_BEGUN(UNAVAILABLE, "authentication was enabled; retry the request"),
    CHANGE_IN_PROGRESS(UNAVAILABLE, "another membership change is in progress"),
    TRANSFER_TIMED_OUT(UNAVAILABLE, "request timed out, leader transfer took too long"),
    INVALID_COMPARE(INVALID_ARGUMENT, "invalid compare in txn request"),
    NOT_SUPPORTED(UNIMPLEMENTED, "not supported by this node"),
    NO_DOWNGRADE(UNIMPLEMENTED, "turtled has one version; practise downgrades on real etcd"),
    UNSUPPORTED_RANGE_STREAM(UNIMPLEMENTED, "RangeStream supports no sorting or revision filters"),
    UNKNOWN_ALARM(INVALID_ARGUMENT, "unknown alarm or action"),
    DEADLINE_EXCEEDED(Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded")),
    UNREADABLE(Status.INTERNAL.withDescription("grpc: error unmarshalling request")),
    INTERNAL(Status.Code.INTERNAL, "internal error");

    private final Status status;

    EtcdError(Status.Code code, String text) {
        this(code.toStatus().withDescription("etcdserver: " + text));
    }

    EtcdError(Status status) {
        this.status = status;
    }

    public Status status() {
        return status;
    }

    public Status.Code code() {
        return status.getCode();
    }

    /** The text as clients compare it. */
    public String text() {
        return String.valueOf(status.getDescription());
    }

    /** Maps a rejection by the state machine or a precondition check. */
    public static EtcdError of(Rejection rejection) {
        return switch (rejection) {
            case EMPTY_KEY -> EMPTY_KEY;
            case KEY_NOT_FOUND -> KEY_NOT_FOUND;
            case VALUE_PROVIDED -> VALUE_PROVIDED;
            case LEASE_PROVIDED -> LEASE_PROVIDED;
            case TOO_MANY_OPERATIONS -> TOO_MANY_OPERATIONS;
            case DUPLICATE_KEY -> DUPLICATE_KEY;
            case COMPACTED -> COMPACTED;
            case FUTURE_REVISION -> FUTURE_REVISION;
            case LEASE_NOT_FOUND -> LEASE_NOT_FOUND;
            case LEASE_EXISTS -> LEASE_EXISTS;
            case LEASE_TTL_TOO_LARGE -> LEASE_TTL_TOO_LARGE;
            case REQUEST_TOO_LARGE -> REQUEST_TOO_LARGE;
            case ANSWER_TOO_LARGE -> ANSWER_TOO_LARGE;
            case NO_SPACE -> NO_SPACE;
            case V2_FULL -> V2_FULL;
            case ACCOUNTS_FULL -> ACCOUNTS_FULL;
            case TOO_MANY_ALARMS -> TOO_MANY_ALARMS;
            case CORRUPT -> CORRUPT;
            case MEMBER_NOT_FOUND -> MEMBER_NOT_FOUND;
            case USER_EMPTY -> USER_EMPTY;
            case ROLE_EMPTY -> ROLE_EMPTY;
            case INVALID_AUTH_CHANGE -> INVALID_AUTH_CHANGE;
            case OLD_AUTH_REVISION -> OLD_AUTH_REVISION;
            case INVALID_TOKEN -> INVALID_TOKEN;
            case PERMISSION_DENIED -> PERMISSION_DENIED;
            case NO_ROOT_USER -> NO_ROOT_USER;
            case NO_ROOT_ROLE -> NO_ROOT_ROLE;
            case USER_EXISTS -> USER_EXISTS;
            case USER_NOT_FOUND -> USER_NOT_FOUND;
            case ROLE_EXISTS -> ROLE_EXISTS;
            case ROLE_NOT_FOUND -> ROLE_NOT_FOUND;
            case ROLE_NOT_GRANTED -> ROLE_NOT_GRANTED;
            case NOT_PERMITTED -> NOT_PERMITTED;
            case MEMBER_EXISTS -> MEMBER_EXISTS;
            case PEER_URL_EXISTS -> PEER_URL_EXISTS;
            case BAD_MEMBER_URLS -> BAD_MEMBER_URLS;
            case NOT_ENOUGH_STARTED_MEMBERS -> NOT_ENOUGH_STARTED_MEMBERS;
            case UNHEALTHY_CLUSTER -> UNHEALTHY_CLUSTER;
            case NOT_A_LEARNER -> NOT_A_LEARNER;
            case LEARNER_NOT_READY -> LEARNER_NOT_READY;
            case TOO_MANY_LEARNERS -> TOO_MANY_LEARNERS;
            case NOT_LEADER -> NOT_LEADER;
            case BAD_TRANSFEREE -> BAD_TRANSFEREE;
        };
    }

    /** Maps a proposal that Raft rejected; it is never applied. */
    public static EtcdError of(RaftRefusal refusal) {
        return switch (refusal) {
            case NO_LEADER -> NO_LEADER;
            case OVERLOADED -> TOO_MANY_REQUESTS;
            case CHANGE_IN_PROGRESS -> CHANGE_IN_PROGRESS;
            case NOT_LEADER -> NOT_LEADER;
            case BAD_TRANSFEREE -> BAD_TRANSFEREE;
            case TRANSFER_TIMED_OUT -> TRANSFER_TIMED_OUT;
            case REMOVED, STOPPED -> STOPPED;
        };
    }

    /** Maps a failed ReadIndex. */
    public static EtcdError of(Outcome.ReadIndex readIndex) {
        return readIndex.refusal().map(EtcdError::of).orElse(TIMED_OUT);
    }

    /** Maps an indeterminate outcome; the request may have been applied. */
    public static EtcdError of(Outcome.Reason reason) {
        return switch (reason) {
            case TIMED_OUT -> TIMED_OUT;
            case LEADER_LOST -> LEADER_LOST;
        };
    }

    /** Maps a membership change that was invalid when it was applied. */
    public static EtcdError of(ChangeRefusal refusal) {
        return switch (refusal) {
            case MEMBER_EXISTS -> MEMBER_EXISTS;
            case MEMBER_REMOVED, MEMBER_NOT_FOUND -> MEMBER_NOT_FOUND;
            case PEER_URL_EXISTS -> PEER_URL_EXISTS;
            case NOT_A_LEARNER -> NOT_A_LEARNER;
        };
    }
}
