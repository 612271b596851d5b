package turtlelab.node.state.auth;

import java.util.List;
import turtlelab.node.state.Command;
import turtlelab.node.state.kv.KeyRange;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.kv.RangeOptions;

/**
 * The permission that a request requires, in any API.
 */
public sealed interface Demand {
    /**
 * A requirement on the user only.
 */
    enum Rank implements Demand {
        ANYBODY,
        ANY_USER,
        ROOT
    }

    /**
 * Permission for every part of an operation tree, whether or not that branch runs.
 */
    record Keys(Operation operation) implements Demand {}

    /**
 * Write permission for every key attached to a lease.
 */
    record OfLease(long id) implements Demand {}

    /**
 * Read permission for every key attached to any lease.
 */
    record AllLeases() implements Demand {}

    /** To be this user. */
    record BeUser(String name) implements Demand {}

    /** To have this role. */
    record HaveRole(String name) implements Demand {}

    static Demand reading(List<KeyRange> ranges) {
        return new Keys(
                new Operation.Txn(
                        List.of(),
                        ranges.stream()
                                .<Operation>map(it -> new Operation.Range(it, RangeOptions.ALL))
                                .toList(),
                        List.of()));
    }

    static Demand readingAndWriting(KeyRange range) {
        return new Keys(new Operation.Delete(range, true));
    }

    /**
 * The permission for a log entry. Unrestricted entries are internal, or authorized before they are proposed.
 */
    static Demand of(Command command) {
        return switch (command) {
            case Command.Asked(_, var asked) -> of(asked);
            case Command.Write(var operation) -> new Keys(operation);
            case Command.RevokeLease(var id) -> new OfLease(id);
            case Command.GrantLease _ -> Rank.ANY_USER;
            case Command.Compact _, Command.ChangeAccounts _ -> Rank.ROOT;
            case Command.WriteInTerm _,
                    Command.ExpireLeases _,
                    Command.LogIn _,
                    Command.V2 _,
                    Command.V2Auth _,
                    Command.PublishMember _,
                    Command.SetClusterVersion _,
                    Command.RaiseAlarm _,
                    Command.DisarmAlarm _ ->
                    Rank.ANYBODY;
        };
    }
}
