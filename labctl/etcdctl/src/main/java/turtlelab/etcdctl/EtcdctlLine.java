package turtlelab.etcdctl;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.GoFlags;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.flag.Pflags;
import turtlelab.etcdctl.v2.V2Subcommand;
import turtlelab.etcdctl.v2.client.V2Flags;
import turtlelab.etcdctl.v3.V3Flags;
import turtlelab.etcdctl.v3.V3Subcommand;

/**
 * An etcdctl command line as {@link EtcdctlMain} would understand it, without running it.
 *
 * @param command the API and the command's words, such as {@code v3 member add}; {@code v3 help} if
 *     it only prints help
 * @param flags with the operands that follow those words
 */
public record EtcdctlLine(String command, ParsedFlags flags) {
    private static final EtcdctlLine HELP = new EtcdctlLine("v3 help", new ParsedFlags());

    /**
     * Parses the arguments.
     *
     * @throws GoFlagException for an unknown command or flag
     */
    public static EtcdctlLine parse(List<String> args, Map<String, String> environment) {
        var words = CommandLocator.of(args);
        if (words.isEmpty() || words.getFirst().equals("help")) {
            return HELP;
        }
        var api = EtcdctlApi.fromEnvironment(environment).orElseGet(() -> EtcdctlApi.infer(args, words));
        if (api == EtcdctlApi.V2) {
            var command = V2Subcommand.of(words).orElseThrow(() -> unknown(words));
            return of("v2", command.words(), new GoFlags(concat(V2Flags.GLOBAL, command.flags())).parse(args));
        }
        if (EtcdctlMain.asksForHelp(args)) {
            return HELP;
        }
        var command = V3Subcommand.of(V3Subcommand.complete(words)).orElseThrow(() -> unknown(words));
        if (command == V3Subcommand.WATCH && args.contains("--")) {
            return new EtcdctlLine("v3 watch --", new ParsedFlags());
        }
        return of(
                "v3",
                command.words(),
                new Pflags(concat(V3Flags.GLOBAL, command.flags())).parse(CommandLocator.complete(args)));
    }

    /** The same for the arguments of etcdutl, which shares its snapshot commands with etcdctl. */
    public static EtcdctlLine parseEtcdutl(List<String> args) {
        var words = CommandLocator.of(args);
        if (words.indexOf("hashkv") == 0 && !EtcdctlMain.asksForHelp(args)) {
            return of("etcdutl", "hashkv", new Pflags(EtcdutlMain.HASH_FLAGS).parse(args));
        }
        var line = parse(args, Map.of("ETCDCTL_API", "3"));
        if (line.command.equals("v3 defrag")) {
            return new EtcdctlLine("etcdutl defrag", line.flags);
        }
        if (!line.command.matches("v3 (snapshot (status|restore)|version|help)")) {
            throw unknown(words);
        }
        return line;
    }

    private static EtcdctlLine of(String api, String name, ParsedFlags flags) {
        var words = List.of(name.split(" ", -1));
        var all = flags.args();
        if (Collections.indexOfSubList(all, words) != 0) {
            throw unknown(all);
        }
        return new EtcdctlLine(api + " " + name, flags.withArgs(all.subList(words.size(), all.size())));
    }

    /** Every {@link #command} with the long names of its flags. */
    public static Map<String, List<String>> listCommands() {
        var all = new TreeMap<String, List<String>>(Map.of(HELP.command, List.of(), "v3 watch --", List.of()));
        for (var it : V3Subcommand.values()) {
            all.put(
                    "v3 " + it.words(),
                    concat(V3Flags.GLOBAL, it.flags()).stream()
                            .map(FlagSpec::name)
                            .toList());
        }
        for (var it : V2Subcommand.values()) {
            all.put(
                    "v2 " + it.words(),
                    concat(V2Flags.GLOBAL, it.flags()).stream()
                            .map(FlagSpec::name)
                            .toList());
        }
        all.put(
                "etcdutl hashkv",
                EtcdutlMain.HASH_FLAGS.stream().map(FlagSpec::name).toList());
        all.put("etcdutl defrag", List.of("data-dir"));
        return all;
    }

    private static List<FlagSpec> concat(List<FlagSpec> global, List<FlagSpec> own) {
        return Stream.concat(global.stream(), own.stream()).toList();
    }

    private static GoFlagException unknown(List<String> words) {
        return new GoFlagException("unknown command `%s`: see `etcdctl help`"
                .formatted(String.join(" ", words.stream().limit(2).toList())));
    }
}
