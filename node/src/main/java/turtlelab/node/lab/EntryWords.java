package turtlelab.node.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import turtlelab.join.motion.Sight;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.Entry;
import turtlelab.node.replica.wire.CommandCodec;
import turtlelab.node.replica.wire.MalformedCommand;
import turtlelab.node.state.Command;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.sum.Cut;
import turtlelab.node.state.v2.V2Command;

/**
 * A summary of a log entry: its kind and key. It never includes values or passwords.
 */
record EntryWords(String kind, String key) {

    private static final int LONGEST_KEY = 80;

    private EntryWords(String kind) {
        this(kind, "");
    }

    static Sight.Line of(Entry entry) {
        var words =
                switch (entry.kind()) {
                    case EMPTY -> new EntryWords("empty");
                    case MEMBERSHIP -> new EntryWords("members");
                    case COMMAND -> ofCommand(entry.data());
                };
        return new Sight.Line(entry.index(), entry.term(), words.kind(), words.key());
    }

    private static EntryWords ofCommand(Bytes data) {
        try {
            return ofCommand(CommandCodec.decode(data).command());
        } catch (MalformedCommand _) { // the node reports the error when it applies the entry
            return new EntryWords("unknown");
        }
    }

    private static EntryWords ofCommand(Command command) {
        return switch (command) {
            case Command.Asked(_, var asked) -> ofCommand(asked);
            case Command.Write(var operation) -> ofOperation(operation);
            case Command.WriteInTerm(var operation, _) -> ofOperation(operation);
            case Command.V2(var change) -> ofV2(change);
            case Command.Compact _ -> new EntryWords("compact");
            case Command.GrantLease _ -> new EntryWords("lease");
            case Command.RevokeLease _ -> new EntryWords("revoke");
            case Command.ExpireLeases _ -> new EntryWords("expire");
            case Command.PublishMember _ -> new EntryWords("name");
            case Command.SetClusterVersion _ -> new EntryWords("version");
            case Command.RaiseAlarm _, Command.DisarmAlarm _ ->
                    new EntryWords(command.equals(Cut.HERE) ? "compare" : "alarm");
            case Command.V2Auth _, Command.ChangeAccounts _ -> new EntryWords("accounts");
            case Command.LogIn _ -> new EntryWords("login");
        };
    }

    private static EntryWords ofOperation(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> keyed("put", put.key());
            case Operation.Delete delete -> keyed("delete", delete.range().key());
            case Operation.Range range -> keyed("range", range.range().key());
            case Operation.Txn txn ->
                    new EntryWords(
                            "txn",
                            txn.success().isEmpty()
                                    ? ""
                                    : ofOperation(txn.success().getFirst()).key());
        };
    }

    private static EntryWords ofV2(V2Command change) {
        var kind =
                switch (change) {
                    case V2Command.Delete _, V2Command.CompareAndDelete _ -> "delete";
                    case V2Command.Expire _ -> "expire";
                    default -> "put";
                };
        return keyed(kind, Bytes.utf8(change.path()));
    }

    private static EntryWords keyed(String kind, Bytes key) {
        int length = Math.min(key.length(), LONGEST_KEY);
        return new EntryWords(kind, new String(key.raw(), 0, length, UTF_8));
    }
}
