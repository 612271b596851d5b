package turtlelab.node.state;

import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.auth.AccountChange;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.v2.V2Command;
import turtlelab.node.state.v2.auth.V2AuthCommand;

/**
 * A state change, as stored in the log. There is no other way to change the state. Randomness, time
 * and ids are fixed before a command is created, so that every member applies it identically.
 */
public sealed interface Command {

    /** A put, a delete or a transaction on the v3 key space: one revision at most. */
    record Write(Operation operation) implements Command {}

    /**
     * A write decided by a leader. It takes effect only if logged in that leader's term, which
     * fences a deposed leader.
     */
    record WriteInTerm(Operation operation, long term) implements Command {}

    /**
     * Compacts v3 revisions older than the given one; they are removed later, in the background.
     */
    record Compact(long revision) implements Command {}

    /** A new lease under an id that its proposer chose. */
    record GrantLease(long id, long ttlSeconds) implements Command {}

    /** Revokes a lease and deletes its keys. */
    record RevokeLease(long id) implements Command {}

    /**
     * Revokes, in order, leases that expired by the leader's clock. It takes effect only in that
     * leader's term, since the next leader may have extended them.
     */
    record ExpireLeases(List<Long> ids, long term) implements Command {
        public ExpireLeases {
            ids = List.copyOf(ids);
        }
    }

    /** A change of the v2 tree. */
    record V2(V2Command command) implements Command {}

    /** A change of users and roles of the v2 API. */
    record V2Auth(V2AuthCommand command) implements Command {}

    /** Publishes a started member's name and client URLs. */
    record PublishMember(MemberId id, String name, List<String> clientUrls) implements Command {}

    /** The API level that all members support, such as {@code 3.4.0}. */
    record SetClusterVersion(String version) implements Command {}

    /** Raises a member's alarm, after which some commands are rejected. */
    record RaiseAlarm(RaisedAlarm alarm) implements Command {}

    /** Clears an alarm. */
    record DisarmAlarm(RaisedAlarm alarm) implements Command {}

    /** A change of users and roles of the v3 API. */
    record ChangeAccounts(AccountChange change) implements Command {}

    /** Distributes a token's digest to every member. Changes no state. */
    record LogIn(Bytes digest, AuthInfo authInfo) implements Command {}

    /** A command with its user; all others are anonymous. It is authorized when it is applied. */
    record Authenticated(AuthInfo authInfo, Command command) implements Command {}

    /** Wraps a command with the user who sent it. An anonymous command stays as it is. */
    static Command sentBy(AuthInfo user, Command command) {
        return user.method() == AuthInfo.Method.NONE ? command : new Authenticated(user, command);
    }
}
