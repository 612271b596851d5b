package turtlelab.node.labcontrol;

import static java.nio.charset.StandardCharsets.UTF_8;

import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.MalformedCommandException;
import turtlelab.node.state.Command;
import turtlelab.node.state.corruption.HashCheckpoint;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.v2.V2Command;

/**
 * A summary of a log entry: its kind, its key, and the value of a v3 put. It includes no password and no value that an
 * authenticated user has written, because the lab's view needs no login.
 */
record EntrySummary(String kind, String key, String value) {

    private static final int MAX_BYTES = 80;

    private EntrySummary(String kind) {
        this(kind, "", "");
    }

    static RaftStatusReport.LogLine of(RaftEntry entry) {
        var summary = switch (entry.kind()) {
            case EMPTY -> new EntrySummary("empty");
            case MEMBERSHIP -> new EntrySummary("members");
            case COMMAND -> ofCommand(entry.data());
        };
        return new RaftStatusReport.LogLine(
                entry.index(), entry.term(), summary.kind(), summary.key(), summary.value());
    }

    private static EntrySummary ofCommand(Bytes data) {
        try {
            return ofCommand(CommandCodec.decode(data).command());
        } catch (MalformedCommandException _) { // the node reports the error when it applies the entry
            return new EntrySummary("unknown");
        }
    }

    private static EntrySummary ofCommand(Command command) {
        return switch (command) {
            case Command.Authenticated(var _, var inner) -> ofCommand(inner).withValue("");
            case Command.Write(var operation) -> ofOperation(operation);
            case Command.WriteInTerm(var operation, var _) -> ofOperation(operation);
            case Command.V2(var change) -> ofV2(change);
            case Command.Compact _ -> new EntrySummary("compact");
            case Command.GrantLease _ -> new EntrySummary("lease");
            case Command.RevokeLease _ -> new EntrySummary("revoke");
            case Command.ExpireLeases _ -> new EntrySummary("expire");
            case Command.PublishMember _ -> new EntrySummary("name");
            case Command.SetClusterVersion _ -> new EntrySummary("version");
            case Command.RaiseAlarm _, Command.DisarmAlarm _ ->
                new EntrySummary(command.equals(HashCheckpoint.MARKER) ? "compare" : "alarm");
            case Command.V2Auth _, Command.ChangeAccounts _ -> new EntrySummary("accounts");
            case Command.LogIn _ -> new EntrySummary("login");
        };
    }

    private static EntrySummary ofOperation(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> keyed("put", put.key()).withValue(abbreviate(put.value()));
            case Operation.Delete delete -> keyed("delete", delete.range().key());
            case Operation.Range range -> keyed("range", range.range().key());
            case Operation.Txn txn ->
                new EntrySummary(
                        "txn",
                        txn.success().isEmpty()
                                ? ""
                                : ofOperation(txn.success().getFirst()).key(),
                        "");
        };
    }

    private static EntrySummary ofV2(V2Command change) {
        var kind = switch (change) {
            case V2Command.Delete _, V2Command.CompareAndDelete _ -> "delete";
            case V2Command.Expire _ -> "expire";
            default -> "put";
        };
        return keyed(kind, Bytes.utf8(change.path()));
    }

    private static EntrySummary keyed(String kind, Bytes key) {
        return new EntrySummary(kind, abbreviate(key), "");
    }

    private EntrySummary withValue(String shown) {
        return new EntrySummary(kind, key, shown);
    }

    private static String abbreviate(Bytes text) {
        return new String(text.raw(), 0, Math.min(text.length(), MAX_BYTES), UTF_8);
    }
}
