package turtlelab.node.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the code and text of etcd 3.4's errors. {@code GrpcErrorsTest}, {@code OutcomeErrorsTest}
 * and the scripts test when each is returned. Not implemented: "leader changed" and "waiting for
 * the applied index took too long" (reads retry until their deadline), "possibly due to connection
 * lost" (the leader reports on a forwarded proposal), "not capable" (there is one protocol
 * version).
 */
class EtcdErrorTest {
    private static final String THEIRS = """
            INVALID_ARGUMENT etcdserver: key is not provided
            INVALID_ARGUMENT etcdserver: key not found
            INVALID_ARGUMENT etcdserver: value is provided
            INVALID_ARGUMENT etcdserver: lease is provided
            INVALID_ARGUMENT etcdserver: too many operations in txn request
            INVALID_ARGUMENT etcdserver: duplicate key given in txn request
            INVALID_ARGUMENT etcdserver: given member URLs are invalid
            INVALID_ARGUMENT etcdserver: request is too large
            NOT_FOUND etcdserver: requested lease not found
            NOT_FOUND etcdserver: member not found
            RESOURCE_EXHAUSTED etcdserver: mvcc: database space exceeded
            RESOURCE_EXHAUSTED etcdserver: too many requests
            UNIMPLEMENTED etcdserver: turtled has one version; practise downgrades on real etcd
            UNIMPLEMENTED etcdserver: RangeStream supports no sorting or revision filters
            FAILED_PRECONDITION etcdserver: lease already exists
            FAILED_PRECONDITION etcdserver: member ID already exist
            FAILED_PRECONDITION etcdserver: Peer URLs already exists
            FAILED_PRECONDITION etcdserver: can only promote a learner member
            FAILED_PRECONDITION etcdserver: can only promote a learner member which is in sync\
             with leader
            FAILED_PRECONDITION etcdserver: too many learner members in cluster
            FAILED_PRECONDITION etcdserver: not leader
            FAILED_PRECONDITION etcdserver: bad leader transferee
            OUT_OF_RANGE etcdserver: mvcc: required revision has been compacted
            OUT_OF_RANGE etcdserver: mvcc: required revision is a future revision
            OUT_OF_RANGE etcdserver: too large lease TTL
            UNAVAILABLE etcdserver: no leader
            UNAVAILABLE etcdserver: server stopped
            UNAVAILABLE etcdserver: request timed out
            UNAVAILABLE etcdserver: request timed out, possibly due to previous leader failure
            UNAVAILABLE etcdserver: unhealthy cluster
            UNAVAILABLE etcdserver: rpc not supported for learner
            DATA_LOSS etcdserver: corrupt cluster
            UNKNOWN etcdserver: re-configuration failed due to not enough started members
            UNKNOWN etcdserver: requested lease not found
            UNKNOWN etcdserver: key is not provided
            INVALID_ARGUMENT etcdserver: user name is empty
            INVALID_ARGUMENT etcdserver: role name is empty
            INVALID_ARGUMENT etcdserver: invalid auth management
            INVALID_ARGUMENT etcdserver: revision of auth store is old
            INVALID_ARGUMENT etcdserver: authentication failed, invalid user ID or password
            INVALID_ARGUMENT etcdserver: permission not given
            FAILED_PRECONDITION etcdserver: root user does not exist
            FAILED_PRECONDITION etcdserver: root user does not have root role
            FAILED_PRECONDITION etcdserver: user name already exists
            FAILED_PRECONDITION etcdserver: user name not found
            FAILED_PRECONDITION etcdserver: role name already exists
            FAILED_PRECONDITION etcdserver: role name not found
            FAILED_PRECONDITION etcdserver: role is not granted to the user
            FAILED_PRECONDITION etcdserver: permission is not granted to the role
            FAILED_PRECONDITION etcdserver: authentication is not enabled
            UNAUTHENTICATED etcdserver: invalid auth token
            PERMISSION_DENIED etcdserver: permission denied
            UNKNOWN etcdserver: user name is empty
            UNKNOWN etcdserver: permission denied
            UNKNOWN auth: authentication failed, password was given for no password user
            UNKNOWN auth: token signing attempted with verify-only key
            UNKNOWN mutex: session is expired
            UNKNOWN election: not leader
            UNKNOWN election: no leader
            UNKNOWN "leader" field must be provided
            DEADLINE_EXCEEDED context deadline exceeded
            """;

    /** Errors with no equivalent in etcd. */
    private static final String OURS = """
            INVALID_ARGUMENT etcdserver: invalid compare in txn request
            INVALID_ARGUMENT etcdserver: unknown alarm or action
            UNAVAILABLE etcdserver: another membership change is in progress
            UNAVAILABLE etcdserver: request timed out, leader transfer took too long
            UNAVAILABLE etcdserver: authentication was enabled; retry the request
            UNIMPLEMENTED etcdserver: not supported by this node
            RESOURCE_EXHAUSTED etcdserver: response too large; request less, or raise the heap (TURTLED_HEAP)
            UNKNOWN etcdserver: the write was applied, but has a response too large for the heap (TURTLED_HEAP)
            UNKNOWN etcdserver: the write was applied, but a compaction has removed the values of its response
            RESOURCE_EXHAUSTED etcdserver: request has too many elements; split it, or raise the\
             heap (TURTLED_HEAP)
            RESOURCE_EXHAUSTED etcdserver: no memory for more v2 keys; delete some, or raise the\
             heap (TURTLED_HEAP)
            RESOURCE_EXHAUSTED etcdserver: no memory for more users, roles or permissions; delete\
             some, or raise the heap (TURTLED_HEAP)
            RESOURCE_EXHAUSTED etcdserver: too many alarms; disarm some
            RESOURCE_EXHAUSTED etcdserver: too many requests: too many open streams; close some, \
            or raise the heap (TURTLED_HEAP)
            INTERNAL grpc: error unmarshalling request
            INTERNAL etcdserver: internal error
            """;

    @Test
    void everyErrorHasEtcdsCodeAndText() {
        assertThat(Arrays.stream(EtcdError.values()).map(it -> it.code() + " " + it.text()))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(THEIRS, OURS).flatMap(String::lines).toList());
    }
}
