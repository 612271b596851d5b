package turtlelab.node.state.mvcc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/**
 * An interpreter of scripts with store commands and their output.
 *
 * <pre>
 * put KEY VALUE [prev] [ignore-value] [ignore-lease] [lease=N]
 * del KEY [END] [prev]
 * get KEY [END] [rev=N] [limit=N] [sort=T] [desc] [asc] [keys-only] [count-only] [min-mod=N] …
 * txn, then indented: if TARGET KEY [END] OP VALUE · then OPERATION · else OPERATION
 * compact N · finish-compaction · reopen · revision
 * </pre>
 *
 * END {@code *} is every key from KEY on, {@code ''} is empty, {@code \0} a zero byte. Leases other
 * than 7 do not exist.
 */
final class KvScript {
    private final Storage storage = Storage.inMemory();
    private KvStore store = KvStore.open(storage, lease -> lease == 7, KvStore.Limits.NONE);

    /** The script with the current responses. */
    static String run(String script) {
        var conversation = new KvScript();
        var out = new StringBuilder();
        for (var paragraph : script.strip().split("\n\n", -1)) {
            var command = paragraph.split("\n----", -1)[0];
            out.append(command);
            if (!command.lines().allMatch(line -> line.startsWith("#"))) {
                out.append("\n----\n").append(conversation.execute(command));
            }
            out.append("\n\n");
        }
        return out.toString().strip() + "\n";
    }

    private String execute(String command) {
        var answers = new ArrayList<String>();
        var lines = new ArrayList<>(
                command.lines().filter(line -> !line.startsWith("#")).toList());
        while (!lines.isEmpty()) {
            answers.add(once(lines));
            store.publish();
        }
        return String.join("\n", answers);
    }

    private String once(List<String> lines) {
        var tokens = tokens(lines.getFirst());
        return switch (tokens.getFirst()) {
            case "compact" -> {
                lines.removeFirst();
                yield store.compact(Long.parseLong(tokens.get(1)))
                        .map(Enum::toString)
                        .orElse("compacted");
            }
            case "finish-compaction" -> {
                lines.removeFirst();
                while (store.isCompacting()) {
                    store.publish();
                }
                yield "left " + storage.table("kv.revisions").count() + " versions";
            }
            case "reopen" -> {
                lines.removeFirst();
                storage.commit(SnapshotMetadata.ORIGIN);
                store = KvStore.open(storage, lease -> lease == 7, KvStore.Limits.NONE);
                yield "opened at " + store.revision();
            }
            case "revision" -> {
                lines.removeFirst();
                yield store.view().revision() + " compacted " + store.view().compactedRevision();
            }
            default -> response(operation(lines, 0));
        };
    }

    private String response(Operation operation) {
        var response = operation instanceof Operation.Range range ? store.view().range(range) : store.apply(operation);
        return switch (response) {
            case KvResponse.Deferred _ -> throw new AssertionError("a script has unlimited memory");
            case KvResponse.Refused(var rejection) -> rejection.toString();
            case KvResponse.Success(var result) -> render(result, "");
        };
    }

    private static String render(KvResult result, String indent) {
        var lines = new ArrayList<String>();
        switch (result) {
            case KvResult.Put(var previous, var revision) -> {
                lines.add(indent + "put, revision " + revision);
                if (previous != null) {
                    lines.add(indent + "  was " + render(previous));
                }
            }
            case KvResult.Deleted(var count, var previous, var revision) -> {
                lines.add(indent + "deleted " + count + ", revision " + revision);
                previous.forEach(each -> lines.add(indent + "  was " + render(each)));
            }
            case KvResult.Ranged(var found, var count, var more, var revision) -> {
                lines.add(indent + ("found " + count + (more ? " and more" : "")) + (", revision " + revision));
                found.forEach(each -> lines.add(indent + "  " + render(each)));
            }
            case KvResult.TxnDone(var succeeded, var answers, var revision) -> {
                lines.add(indent + (succeeded ? "success" : "failure") + ", revision " + revision);
                answers.forEach(each -> lines.add(render(each, indent + "  ")));
            }
        }
        return String.join("\n", lines);
    }

    private static String render(KeyValue version) {
        return version.key().utf8()
                + "="
                + version.value().utf8()
                + " c"
                + version.createRevision()
                + " m"
                + version.modRevision()
                + " v"
                + version.version()
                + (version.lease() == 0 ? "" : " l" + version.lease());
    }

    /** Consumes one operation: a line and, for a transaction, the indented lines below it. */
    private static Operation operation(List<String> lines, int indent) {
        var tokens = tokens(lines.removeFirst());
        var verb = tokens.removeFirst();
        if (verb.equals("txn")) {
            return txn(lines, indent + 2);
        }
        var options = options(tokens);
        var key = bytes(tokens.get(0));
        var range = new KeyRange(key, tokens.size() > 1 ? end(tokens.get(1)) : Bytes.EMPTY);
        return switch (verb) {
            case "put" ->
                new Operation.Put(
                        key,
                        tokens.size() > 1 ? bytes(tokens.get(1)) : Bytes.EMPTY,
                        number(options, "lease"),
                        options.containsKey("prev"),
                        options.containsKey("ignore-value"),
                        options.containsKey("ignore-lease"));
            case "del" -> new Operation.Delete(range, options.containsKey("prev"));
            case "get" -> new Operation.Range(range, rangeOptions(options));
            default -> throw new IllegalArgumentException(verb);
        };
    }

    private static Operation txn(List<String> lines, int indent) {
        var compares = new ArrayList<Compare>();
        var success = new ArrayList<Operation>();
        var failure = new ArrayList<Operation>();
        while (!lines.isEmpty() && lines.getFirst().startsWith(" ".repeat(indent))) {
            var line = lines.removeFirst().strip();
            var split = line.indexOf(' ');
            var rest = line.substring(split + 1);
            switch (line.substring(0, split)) {
                case "if" -> compares.add(compare(tokens(rest)));
                case "then" -> success.add(nested(rest, lines, indent));
                case "else" -> failure.add(nested(rest, lines, indent));
                default -> throw new IllegalArgumentException(line);
            }
        }
        return new Operation.Txn(compares, success, failure);
    }

    private static Operation nested(String first, List<String> lines, int indent) {
        lines.addFirst(first);
        return operation(lines, indent);
    }

    private static Compare compare(List<String> tokens) {
        var size = tokens.size();
        var key = bytes(tokens.get(1));
        var range = new KeyRange(key, size == 5 ? end(tokens.get(2)) : Bytes.EMPTY);
        var relation = switch (tokens.get(size - 2)) {
            case "=" -> Compare.Relation.EQUAL;
            case "!=" -> Compare.Relation.NOT_EQUAL;
            case ">" -> Compare.Relation.GREATER;
            case "<" -> Compare.Relation.LESS;
            default -> throw new IllegalArgumentException(tokens.toString());
        };
        var value = tokens.getLast();
        var operand = switch (tokens.getFirst()) {
            case "version" -> new Compare.Operand.Version(Long.parseLong(value));
            case "create" -> new Compare.Operand.CreateRevision(Long.parseLong(value));
            case "mod" -> new Compare.Operand.ModRevision(Long.parseLong(value));
            case "lease" -> new Compare.Operand.Lease(Long.parseLong(value));
            case "value" -> new Compare.Operand.Value(bytes(value));
            default -> throw new IllegalArgumentException(tokens.toString());
        };
        return new Compare(range, relation, operand);
    }

    private static RangeOptions rangeOptions(Map<String, String> options) {
        var order = options.containsKey("desc")
                ? RangeOptions.SortOrder.DESCENDING
                : options.containsKey("asc") ? RangeOptions.SortOrder.ASCENDING : RangeOptions.SortOrder.NONE;
        return new RangeOptions(
                number(options, "rev"),
                number(options, "limit"),
                order,
                RangeOptions.SortTarget.valueOf(options.getOrDefault("sort", "KEY")),
                options.containsKey("keys-only"),
                options.containsKey("count-only"),
                number(options, "min-mod"),
                number(options, "max-mod"),
                number(options, "min-create"),
                number(options, "max-create"));
    }

    /** Removes the options from the tokens. */
    private static Map<String, String> options(List<String> tokens) {
        var options = new TreeMap<String, String>();
        var known = List.of("prev", "ignore-value", "ignore-lease", "desc", "asc", "keys-only", "count-only");
        tokens.removeIf(token -> {
            var parts = token.split("=", 2);
            var option = known.contains(token) || parts.length == 2;
            if (option) {
                options.put(parts[0], parts[parts.length - 1]);
            }
            return option;
        });
        return options;
    }

    private static long number(Map<String, String> options, String name) {
        return Long.parseLong(options.getOrDefault(name, "0"));
    }

    private static Bytes end(String token) {
        return token.equals("*") ? Bytes.wrap(new byte[] {0}) : bytes(token);
    }

    private static Bytes bytes(String token) {
        return token.equals("''") ? Bytes.EMPTY : Bytes.utf8(token.replace("\\0", "\0"));
    }

    private static List<String> tokens(String line) {
        return new ArrayList<>(Arrays.asList(line.strip().split(" +")));
    }
}
