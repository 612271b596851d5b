package turtlelab.etcdctl;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import turtlelab.common.base.LightJson;
import turtlelab.common.text.GoText;
import turtlelab.common.tls.TlsFiles;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.flag.Pflags;
import turtlelab.etcdctl.format.AsciiTable;
import turtlelab.etcdctl.v3.V3Flags;
import turtlelab.etcdctl.v3.V3Subcommand;

/** The entry point of the etcdutl-compatible tool, which works on files. */
public final class EtcdutlMain {
    private static final String USAGE = """
Usage: etcdutl [-w simple|json|table|fields] COMMAND

  snapshot status FILE       print a snapshot's hash, revision, entries and size
  snapshot restore FILE      make a data dir for turtled; --help lists its flags
  hashkv FILE [--rev N]      print the hash that `etcdctl endpoint hashkv` would
  version
""";

    static final List<FlagSpec> HASH_FLAGS = List.of(
            FlagSpec.number("rev", "up to this revision"),
            FlagSpec.text("write-out", "the format").or('w'));

    private static final int BAD_ARGUMENTS = 128;

    private EtcdutlMain() {}

    /** Runs one command line; returns the exit code. */
    public static int run(List<String> args, CtlContext context) {
        var words = V3Subcommand.complete(CommandLocator.of(args));
        var out = context.streams().out();
        if (String.join(" ", words).matches("(?s)snapshot (status|restore)( .*)?")) {
            warnOfClientFlags(args, context);
            // The variables of a cluster are left out.
            return EtcdctlMain.run(
                    args,
                    new CtlContext(
                            context.streams(),
                            Map.of("ETCDCTL_API", "3"),
                            context.time(),
                            MemberAddGuard.NONE,
                            context.snapshotRunner(),
                            TlsFiles.NONE));
        }
        if (String.join(" ", words).matches("(?s)snapshot save( .*)?")) {
            context.streams()
                    .err()
                    .println("Error: a snapshot is saved from a running member: use `etcdctl snapshot save`");
            return BAD_ARGUMENTS;
        }
        try {
            switch (words.isEmpty() || args.contains("--help") || args.contains("-h") ? "help" : words.getFirst()) {
                case "help" -> out.print(USAGE);
                case "version" -> out.println("etcdutl version: 3.5.30\nAPI version: 3.5");
                case "hashkv" -> {
                    context.streams().err().println("Warning: etcdutl 3.5 does not accept `hashkv`");
                    hash(new Pflags(HASH_FLAGS).parse(args), context);
                }
                case "defrag" -> throw new GoFlagException("turtled defragments while it runs: use `etcdctl defrag`");
                default ->
                    throw new GoFlagException(
                            "unknown command %s%n%s".formatted(GoText.quoted(String.join(" ", words)), USAGE.strip()));
            }
            return 0;
        } catch (GoFlagException e) {
            context.streams().err().println("Error: " + e.getMessage());
            return 1;
        } catch (CtlException e) {
            context.streams().err().println(e.text());
            return e.exitCode();
        }
    }

    private static void warnOfClientFlags(List<String> args, CtlContext context) {
        var given = args.stream()
                .takeWhile(it -> !it.equals("--"))
                .map(it -> it.split("=", 2)[0])
                .toList();
        for (var flag : V3Flags.GLOBAL) {
            if (!flag.name().equals("write-out") && given.contains("--" + flag.name())) {
                context.streams()
                        .err()
                        .println("Warning: etcdutl 3.5 does not accept `--%s`: it works on files"
                                .formatted(flag.name()));
            }
        }
    }

    private static void hash(ParsedFlags flags, CtlContext context) {
        if (flags.args().size() != 2) {
            throw new GoFlagException("hashkv requires exactly one file");
        }
        var result = context.snapshotRunner()
                .run(List.of("hashkv", flags.args().getLast(), String.valueOf(flags.number("rev", 0))));
        var parsed = LightJson.parse(result.out());
        if (!result.succeeded() || parsed.isEmpty()) {
            throw new CtlException(1, result.err().strip());
        }
        var json = parsed.get();
        var cells = Stream.of("hash", "hashRevision", "compactRevision")
                .map(it -> json.at(it).text())
                .toArray(String[]::new);
        var out = context.streams().out();
        switch (flags.text("write-out", "simple")) {
            case "simple" -> out.println(String.join(", ", cells));
            case "json" -> out.print(result.out());
            case "fields" ->
                out.printf(
                        "\"Hash\" : %s%n\"Hash revision\" : %s%n\"Compact revision\" : %s%n",
                        cells[0], cells[1], cells[2]);
            case "table" -> {
                var table = new AsciiTable("HASH", "HASH REVISION", "COMPACT REVISION");
                table.row(cells);
                table.lines().forEach(out::println);
            }
            default -> throw new GoFlagException("unsupported output format");
        }
    }
}
