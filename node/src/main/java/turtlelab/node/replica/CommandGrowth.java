package turtlelab.node.replica;

import java.util.List;
import java.util.Optional;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.Command;
import turtlelab.node.state.StateView;
import turtlelab.node.state.auth.AccountChange;
import turtlelab.node.state.lease.LeaseStore;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.v2.V2Memory;
import turtlelab.node.state.v2.V2Result;
import turtlelab.node.state.v2.auth.V2AuthCommand;
import turtlelab.node.state.v2.auth.V2AuthView;

/**
 * An upper bound on the heap that applying a command adds, and the budget that it comes from.
 *
 * @param bytes 0 for a command that adds nothing, such as a delete
 */
record CommandGrowth(Budget budget, long bytes) {
    private static final CommandGrowth NONE = new CommandGrowth(Budget.V3, 0);

    /** A key's entries in the index and in its lease; the name is bounded with the request. */
    private static final int PUT_BYTES = 256;

    /** A list of very short names takes this many times its encoded size. */
    private static final int ACCOUNT_EXPANSION = 16;

    /** The budgets of the state. */
    enum Budget {
        V3,
        V2,
        ACCOUNTS,
        ALARMS
    }

    static CommandGrowth of(Command command, StateView state) {
        return switch (command) {
            case Command.Write(var operation) -> new CommandGrowth(Budget.V3, bytesOf(operation));
            case Command.WriteInTerm(var operation, var _) -> new CommandGrowth(Budget.V3, bytesOf(operation));
            case Command.GrantLease _ -> new CommandGrowth(Budget.V3, LeaseStore.LEASE_BYTES);
            case Command.Authenticated(var _, var inner) -> of(inner, state);
            case Command.V2(var change) ->
                new CommandGrowth(Budget.V2, V2Memory.ofCommand(change, path -> findV2(path, state)));
            case Command.ChangeAccounts(var change) -> adds(change) ? ofAccounts(command) : NONE;
            case Command.V2Auth(var change) -> adds(change, state.v2Auth()) ? ofAccounts(command) : NONE;
            case Command.RaiseAlarm(var alarm) ->
                state.members().find(alarm.member()).isPresent() ? NONE : new CommandGrowth(Budget.ALARMS, 1);
            case Command.Compact _,
                    Command.LogIn _,
                    Command.RevokeLease _,
                    Command.ExpireLeases _,
                    Command.PublishMember _,
                    Command.SetClusterVersion _,
                    Command.DisarmAlarm _ -> NONE;
        };
    }

    private static Optional<V2Result.Node> findV2(String path, StateView state) {
        var found = NonBlockingRead.attempt(() -> state.v2().get(path, false, false))
                .orElse(null);
        return found instanceof V2Result.Event event ? Optional.of(event.node()) : Optional.empty();
    }

    private static long bytesOf(Operation operation) {
        return switch (operation) {
            case Operation.Put _ -> PUT_BYTES;
            case Operation.Delete _, Operation.Range _ -> 0;
            case Operation.Txn txn -> Math.max(bytesOf(txn.success()), bytesOf(txn.failure()));
        };
    }

    private static long bytesOf(List<Operation> branch) {
        return branch.stream().mapToLong(CommandGrowth::bytesOf).sum();
    }

    private static CommandGrowth ofAccounts(Command command) {
        var encoded = CommandCodec.encode(new ProposalId(MemberId.NONE, 0), command);
        return new CommandGrowth(Budget.ACCOUNTS, (long) ACCOUNT_EXPANSION * encoded.length());
    }

    private static boolean adds(AccountChange change) {
        return switch (change) {
            case AccountChange.AddUser _,
                    AccountChange.AddRole _,
                    AccountChange.GrantRole _,
                    AccountChange.GrantPermission _ -> true;
            case AccountChange.Enable _,
                    AccountChange.Disable _,
                    AccountChange.DeleteUser _,
                    AccountChange.SetPassword _,
                    AccountChange.RevokeRole _,
                    AccountChange.DeleteRole _,
                    AccountChange.RevokePermission _ -> false;
        };
    }

    private static boolean adds(V2AuthCommand change, V2AuthView accounts) {
        return switch (change) {
            case V2AuthCommand.CreateUser _, V2AuthCommand.CreateRole _ -> true;
            case V2AuthCommand.PutUser put -> accounts.user(put.name()).isEmpty();
            case V2AuthCommand.ChangeUser user -> !user.grant().isEmpty();
            case V2AuthCommand.ChangeRole role -> role.grant() != null;
            case V2AuthCommand.DeleteUser _,
                    V2AuthCommand.DeleteRole _,
                    V2AuthCommand.Enable _,
                    V2AuthCommand.Disable _ -> false;
        };
    }
}
