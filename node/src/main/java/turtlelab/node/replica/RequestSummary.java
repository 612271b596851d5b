package turtlelab.node.replica;

import com.google.protobuf.TextFormat;
import java.util.Arrays;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;

/** A description of a request for the log, in etcd's words. It names keys, but no values or credentials. */
final class RequestSummary {
    private static final int MAX_KEY_BYTES = 200;

    private RequestSummary() {}

    static String of(Command command) {
        return switch (command) {
            case Command.Write(var operation) -> of(operation);
            case Command.Authenticated(var _, var inner) -> of(inner);
            default -> command.getClass().getSimpleName();
        };
    }

    static String of(Operation operation) {
        return switch (operation) {
            case Operation.Put put ->
                "put key:" + quote(put.key()) + " value_size:" + put.value().length();
            case Operation.Range range -> "range " + of(range.range());
            case Operation.Delete delete -> "delete_range " + of(delete.range());
            case Operation.Txn txn ->
                "txn compare:%d success:%d failure:%d"
                        .formatted(
                                txn.compares().size(),
                                txn.success().size(),
                                txn.failure().size());
        };
    }

    private static String of(KeyRange range) {
        return "key:" + quote(range.key()) + (range.isSingle() ? "" : " range_end:" + quote(range.end()));
    }

    private static String quote(Bytes key) {
        var shown = Arrays.copyOf(key.raw(), Math.min(key.length(), MAX_KEY_BYTES));
        return '"' + TextFormat.escapeBytes(shown) + (shown.length < key.length() ? "...\"" : "\"");
    }
}
