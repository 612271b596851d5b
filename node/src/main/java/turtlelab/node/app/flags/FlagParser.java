package turtlelab.node.app.flags;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import turtlelab.common.flags.FlagKind;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;
import turtlelab.common.text.GoText;

/**
 * A command-line parser like Go's flag package: one or two dashes, {@code --x=y} or {@code --x y};
 * a boolean value only with {@code =}; the last occurrence wins.
 */
public final class FlagParser {
    private final Map<NodeFlag, String> values = new LinkedHashMap<>();
    private final Deque<String> args;
    private boolean help;

    private FlagParser(List<String> args) {
        this.args = new ArrayDeque<>(args);
    }

    /** A parsed command line. {@code help} overrides everything else. */
    public record CommandLine(Map<NodeFlag, String> values, boolean help) {}

    /**
     * Parses a command line.
     *
     * @throws ConfigException with Go's and etcd's messages
     */
    public static CommandLine parse(List<String> args) throws ConfigException {
        var parser = new FlagParser(args);
        while (!parser.help && parser.next()) {
            // Every step takes one flag.
        }
        if (!parser.help && !parser.args.isEmpty()) {
            var word = parser.args.peek();
            var hint = "run".equals(word) ? " (turtled has only mgmt's cluster: leave out `run` and --file)" : "";
            throw ConfigException.verifying("'" + word + "' is not a valid flag" + hint);
        }
        return new CommandLine(parser.values, parser.help);
    }

    private boolean next() throws ConfigException {
        var arg = args.peek();
        if (arg == null || !arg.startsWith("-") || arg.equals("-")) {
            return false;
        }
        args.remove();
        if (arg.equals("--")) {
            return false;
        }
        var body = arg.substring(arg.startsWith("--") ? 2 : 1);
        if (body.isEmpty() || body.startsWith("-") || body.startsWith("=")) {
            throw ConfigException.badFlag("bad flag syntax: " + arg);
        }
        var equals = body.indexOf('=');
        var name = equals < 0 ? body : body.substring(0, equals);
        if (name.equals("h") || name.equals("help")) {
            help = true;
            return true;
        }
        var flag = NodeFlags.find(name).orElse(null);
        if (flag == null) {
            throw ConfigException.badFlag("flag provided but not defined: -" + name);
        }
        var value = equals < 0 ? following(flag) : body.substring(equals + 1);
        var before = flag.kind() == FlagKind.LIST ? values.get(flag) : null;
        values.put(flag, before == null ? value : before + "," + value);
        check(flag, values.getOrDefault(flag, ""));
        return true;
    }

    private String following(NodeFlag flag) throws ConfigException {
        if (flag.kind() == FlagKind.BOOL) {
            return "true";
        }
        var value = args.poll();
        if (value == null) {
            throw ConfigException.badFlag("flag needs an argument: -" + flag.name());
        }
        return value;
    }

    private static void check(NodeFlag flag, String value) throws ConfigException {
        var error = FlagValidator.parseError(flag.kind(), value).orElse(null);
        if (error != null) {
            var start = flag.kind() == FlagKind.BOOL
                    ? "invalid boolean value " + GoText.quoted(value) + " for -"
                    : "invalid value " + GoText.quoted(value) + " for flag -";
            throw ConfigException.badFlag(start + flag.name() + ": " + error);
        }
    }
}
