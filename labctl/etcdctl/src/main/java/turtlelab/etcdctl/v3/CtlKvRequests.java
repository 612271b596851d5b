package turtlelab.etcdctl.v3;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeRequest.SortOrder;
import turtlelab.api.RangeRequest.SortTarget;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.HexId;
import turtlelab.etcdctl.flag.ParsedFlags;

/** A builder of KV requests from command lines; invalid arguments end the command. */
final class CtlKvRequests {

    private static final int BAD_FEATURE = 4;

    private CtlKvRequests() {}

    static RangeRequest get(ParsedFlags flags) {
        var args = flags.args();
        if (args.isEmpty()) {
            throw CtlErrors.badArguments("get command needs one argument as key and an optional argument as range_end");
        }
        var range = range(flags);
        if (flags.isOn("keys-only") && flags.isOn("count-only")) {
            throw notBoth("keys-only", "count-only");
        }
        return RangeRequest.newBuilder()
                .setSerializable(isSerializable(flags))
                .setKey(range.from())
                .setRangeEnd(range.end())
                .setRevision(flags.number("rev", 0))
                .setLimit(flags.number("limit", 0))
                .setSortTarget(target(flags))
                .setSortOrder(order(flags))
                .setKeysOnly(flags.isOn("keys-only"))
                .setCountOnly(flags.isOn("count-only"))
                .setMinCreateRevision(flags.number("min-create-rev", 0))
                .setMaxCreateRevision(flags.number("max-create-rev", 0))
                .setMinModRevision(flags.number("min-mod-rev", 0))
                .setMaxModRevision(flags.number("max-mod-rev", 0))
                .build();
    }

    private static boolean isSerializable(ParsedFlags flags) {
        var consistency = flags.text("consistency", "l");
        return switch (consistency) {
            case "l" -> false;
            case "s" -> true;
            default -> throw bad("unknown consistency flag \"" + consistency + "\"");
        };
    }

    private static SortOrder order(ParsedFlags flags) {
        var order = flags.text("order", "");
        boolean byKey = target(flags) == SortTarget.KEY;
        return switch (order.toUpperCase(Locale.ROOT)) {
            case "" -> SortOrder.NONE;
            case "ASCEND" -> byKey ? SortOrder.NONE : SortOrder.ASCEND;
            case "DESCEND" -> SortOrder.DESCEND;
            default -> throw bad("bad sort order " + order);
        };
    }

    private static SortTarget target(ParsedFlags flags) {
        var target = flags.text("sort-by", "");
        return switch (target.toUpperCase(Locale.ROOT)) {
            case "", "KEY" -> SortTarget.KEY;
            case "CREATE" -> SortTarget.CREATE;
            case "MODIFY" -> SortTarget.MOD;
            case "VALUE" -> SortTarget.VALUE;
            case "VERSION" -> SortTarget.VERSION;
            default -> throw bad("bad sort target " + target);
        };
    }

    private static CtlException bad(String text) {
        return new CtlException(BAD_FEATURE, "Error: " + text);
    }

    private static CtlException notBoth(String one, String other) {
        return CtlErrors.badArguments(
                "`--%s` and `--%s` cannot be set at the same time, choose one".formatted(one, other));
    }

    static DeleteRangeRequest delete(ParsedFlags flags) {
        var args = flags.args();
        if (args.isEmpty() || args.size() > 2) {
            throw CtlErrors.badArguments("del command needs one argument as key and an optional argument as range_end");
        }
        var range = range(flags);
        return DeleteRangeRequest.newBuilder()
                .setKey(range.from())
                .setRangeEnd(range.end())
                .setPrevKv(flags.isOn("prev-kv"))
                .build();
    }

    private static CtlKeyRange range(ParsedFlags flags) {
        boolean isPrefix = flags.isOn("prefix");
        boolean isFrom = flags.isOn("from-key");
        if (isPrefix && isFrom) {
            throw notBoth("prefix", "from-key");
        }
        boolean hasEnd = flags.args().size() > 1;
        if (hasEnd && (isPrefix || isFrom)) {
            throw CtlErrors.badArguments(
                    "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
        }
        var key = ByteString.copyFromUtf8(flags.args().getFirst());
        if (isFrom) return CtlKeyRange.from(key);
        if (isPrefix) return CtlKeyRange.prefix(key);
        return new CtlKeyRange(
                key, hasEnd ? ByteString.copyFromUtf8(flags.args().get(1)) : ByteString.EMPTY);
    }

    /**
     * Builds a put.
     *
     * @param in supplies the value if it is not an argument
     */
    static PutRequest put(ParsedFlags flags, InputStream in) {
        var args = flags.args();
        boolean keepsValue = flags.isOn("ignore-value");
        if (args.isEmpty()) {
            throw needsArguments();
        }
        if (keepsValue && args.size() > 1) {
            throw CtlErrors.badArguments("put command needs only 1 argument when 'ignore-value' is set");
        }
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(args.getFirst()))
                .setValue(keepsValue ? ByteString.EMPTY : value(flags, in))
                .setLease(lease(flags.text("lease", "0")))
                .setPrevKv(flags.isOn("prev-kv"))
                .setIgnoreValue(keepsValue)
                .setIgnoreLease(flags.isOn("ignore-lease"))
                .build();
    }

    private static ByteString value(ParsedFlags flags, InputStream in) {
        if (flags.args().size() > 1) {
            return ByteString.copyFromUtf8(flags.args().get(1));
        }
        try {
            var value = ByteString.readFrom(in);
            if (value.isEmpty()) {
                throw needsArguments();
            }
            return value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CtlException needsArguments() {
        return CtlErrors.badArguments("put command needs 1 argument and input from stdin or 2 arguments");
    }

    private static long lease(String text) {
        try {
            return HexId.signed(text);
        } catch (GoFlagException e) {
            throw CtlErrors.badArguments("bad lease ID (%s), expecting ID in Hex".formatted(e.getMessage()));
        }
    }
}
