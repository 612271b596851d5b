package turtlelab.node.state.alarm;

import java.util.List;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.Operation;

/**
 * An upper bound on the bytes that a command adds, as etcd charges them against its quota. A
 * command that adds none, such as a delete, is accepted even when there is no space.
 */
public final class QuotaCost {
    private static final int LEASE_BYTES = 64;
    private static final int KEY_VALUE_BYTES = 256;

    private QuotaCost() {}

    /** In bytes; 0 for commands that etcd accepts under NOSPACE. */
    public static long of(Command command) {
        return switch (command) {
            case Command.Write(var operation) -> of(operation);
            case Command.WriteInTerm(var operation, var _) -> of(operation);
            case Command.GrantLease _ -> LEASE_BYTES;
            case Command.Authenticated(var _, var inner) -> of(inner);
            case Command.Compact _,
                    Command.ChangeAccounts _,
                    Command.LogIn _,
                    Command.RevokeLease _,
                    Command.ExpireLeases _,
                    Command.V2 _,
                    Command.V2Auth _,
                    Command.PublishMember _,
                    Command.SetClusterVersion _,
                    Command.RaiseAlarm _,
                    Command.DisarmAlarm _ -> 0;
        };
    }

    /** Whether it grants a lease, which takes space without making a revision. */
    public static boolean isGrant(Command command) {
        return command instanceof Command.Authenticated(var _, var inner)
                ? isGrant(inner)
                : command instanceof Command.GrantLease;
    }

    private static long of(Operation operation) {
        return switch (operation) {
            case Operation.Put put ->
                KEY_VALUE_BYTES + put.key().length() + put.value().length();
            case Operation.Delete _, Operation.Range _ -> 0;
            case Operation.Txn txn -> Math.max(of(txn.success()), of(txn.failure()));
        };
    }

    private static long of(List<Operation> branch) {
        return branch.stream().mapToLong(QuotaCost::of).sum();
    }
}
