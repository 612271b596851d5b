package turtlelab.node.state.auth;

import java.util.List;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.RangeOptions;

/** The permission that a request requires, in any API. */
public sealed interface RequiredPermission {
    /** A requirement on the user only. */
    enum Level implements RequiredPermission {
        ANYBODY,
        ANY_USER,
        ROOT
    }

    /** Permission for every part of an operation tree, whether or not that branch runs. */
    record Keys(Operation operation) implements RequiredPermission {}

    /** Write permission for every key attached to a lease. */
    record OfLease(long id) implements RequiredPermission {}

    /** Read permission for every key attached to any lease. */
    record AllLeases() implements RequiredPermission {}

    /** To be this user. */
    record BeUser(String name) implements RequiredPermission {}

    /** To have this role. */
    record HaveRole(String name) implements RequiredPermission {}

    static RequiredPermission reading(List<KeyRange> ranges) {
        return new Keys(new Operation.Txn(
                List.of(),
                ranges.stream()
                        .<Operation>map(it -> new Operation.Range(it, RangeOptions.ALL))
                        .toList(),
                List.of()));
    }

    static RequiredPermission readingAndWriting(KeyRange range) {
        return new Keys(new Operation.Delete(range, true));
    }

    /**
     * The permission for a log entry. Unrestricted entries are internal, or authorized before they
     * are proposed.
     */
    static RequiredPermission of(Command command) {
        return switch (command) {
            case Command.Authenticated(var _, var inner) -> of(inner);
            case Command.Write(var operation) -> new Keys(operation);
            case Command.RevokeLease(var id) -> new OfLease(id);
            case Command.GrantLease _ -> Level.ANY_USER;
            case Command.Compact _, Command.ChangeAccounts _ -> Level.ROOT;
            case Command.WriteInTerm _,
                    Command.ExpireLeases _,
                    Command.LogIn _,
                    Command.V2 _,
                    Command.V2Auth _,
                    Command.PublishMember _,
                    Command.SetClusterVersion _,
                    Command.RaiseAlarm _,
                    Command.DisarmAlarm _ -> Level.ANYBODY;
        };
    }
}
