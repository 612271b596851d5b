package turtlelab.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.GoFlags;
import turtlelab.etcdctl.flag.Pflags;
import turtlelab.etcdctl.v2.V2Program;
import turtlelab.etcdctl.v2.V2Subcommand;
import turtlelab.etcdctl.v2.client.V2Flags;
import turtlelab.etcdctl.v3.V3Flags;
import turtlelab.etcdctl.v3.V3Program;
import turtlelab.etcdctl.v3.V3Subcommand;

/**
 * The entry point of the etcdctl-compatible client: {@code labctl ctl …} and {@code bin/etcdctl …}.
 */
public final class EtcdctlMain {

    private static final int INTERRUPTED = 130;

    private final CtlContext context;
    private final StdStreams streams;

    private EtcdctlMain(CtlContext context) {
        this.context = context;
        this.streams = context.streams();
    }

    /**
     * Runs one etcdctl command line.
     *
     * @param environment where {@code ETCDCTL_*} settings are looked up
     * @return etcdctl's exit code
     */
    public static int run(List<String> args, StdStreams streams, Map<String, String> environment) {
        return run(args, new CtlContext(streams, environment, Clock.SYSTEM));
    }

    /** The command line with its abbreviated words in full, which only v3 has. */
    public static List<String> complete(List<String> args, Map<String, String> environment) {
        var api = environment.getOrDefault("ETCDCTL_API", "");
        boolean isV3 =
                api.isEmpty() ? EtcdctlApi.infer(args, CommandLocator.of(args)) == EtcdctlApi.V3 : api.equals("3");
        return isV3 ? CommandLocator.complete(args) : args;
    }

    /** Whether the command line has the words of this command, perhaps abbreviated. */
    public static boolean calls(List<String> args, V3Subcommand command) {
        return V3Subcommand.of(V3Subcommand.complete(CommandLocator.of(args))).equals(Optional.of(command));
    }

    /**
     * Runs one etcdctl command line with a quorum guard, which {@code member add --force} skips.
     */
    public static int runGuarded(List<String> args, CtlContext context) {
        var own = new ArrayList<>(args);
        var adds = calls(args, V3Subcommand.MEMBER_ADD);
        var forced = adds && own.removeIf(MemberAddGuard.FORCE::equals);
        return run(own, forced ? context.guardedBy(MemberAddGuard.NONE) : context);
    }

    /** Runs one etcdctl command line. */
    public static int run(List<String> args, CtlContext context) {
        var encoded = context.streams().wrap(it -> new PrintStream(it, true, UTF_8));
        return new EtcdctlMain(context.withStreams(encoded)).run(args);
    }

    private int run(List<String> args) {
        try {
            var commands = CommandLocator.of(args);
            var chosen = EtcdctlApi.fromEnvironment(context.environment());
            switch (chosen.orElseGet(() -> EtcdctlApi.infer(args, commands))) {
                case V2 -> v2(args, commands);
                case V3 -> v3(CommandLocator.complete(args), V3Subcommand.complete(commands));
            }
            return 0;
        } catch (CtlException e) {
            printError(e.text());
            return e.exitCode();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return INTERRUPTED;
        }
    }

    private void printError(String text) {
        if (!text.isEmpty()) {
            streams.err().println(text);
        }
    }

    static boolean asksForHelp(List<String> args) {
        int end = args.indexOf("--");
        var flags = end < 0 ? args : args.subList(0, end);
        return flags.contains("--help") || flags.contains("-h");
    }

    private void v2(List<String> args, List<String> commands) throws InterruptedException {
        if (commands.isEmpty() && (args.contains("--version") || args.contains("-v"))) {
            streams.out().println("etcdctl version: 3.5.30\nAPI version: 2");
            return;
        }
        if (commands.isEmpty()) {
            overview(args, new GoFlags(V2Flags.GLOBAL)::parse, "");
            return;
        }
        boolean isHelp = isHelp(commands.getFirst()) || commands.getFirst().equals("h");
        var called = isHelp ? commands.subList(1, commands.size()) : commands;
        var command = V2Subcommand.of(called);
        if (called.isEmpty()) {
            EtcdctlHelp.overview(streams.out());
        } else if (command.isEmpty()) {
            v2Group(called);
        } else if (isHelp) {
            EtcdctlHelp.of(command.get(), streams.out());
        } else {
            v2(command.get(), args);
        }
    }

    private void v2(V2Subcommand command, List<String> args) throws InterruptedException {
        var program = new V2Program(context);
        var flags = program.flags(command, args);
        if (flags.isOn(V2Flags.HELP)) {
            EtcdctlHelp.of(command, streams.out());
        } else {
            program.run(command, flags);
        }
    }

    /** Handles a command group that was called without a known subcommand. */
    private void v2Group(List<String> called) {
        var group = V2Subcommand.group(called.getFirst());
        if (group.isEmpty() || (called.size() > 1 && !isHelp(called.get(1)))) {
            throw UnknownCommands.v2(group.isEmpty() ? called.getFirst() : called.get(1));
        }
        EtcdctlHelp.of(group, streams.out());
    }

    private void v3(List<String> args, List<String> commands) throws InterruptedException {
        if (commands.isEmpty()) {
            overview(args, new Pflags(V3Flags.GLOBAL)::parse, "Error: ");
            return;
        }
        boolean isHelp = isHelp(commands.getFirst());
        var called = isHelp ? commands.subList(1, commands.size()) : commands;
        var command = V3Subcommand.of(called);
        if (command.isEmpty()) {
            if (!isHelp && !isGroup(called)) {
                throw UnknownCommands.v3(called.getFirst());
            }
            if (!called.isEmpty() && !isGroup(called)) {
                streams.err().println("Unknown help topic [`%s`]".formatted(called.getFirst()));
            }
            EtcdctlHelp.overview(streams.out());
        } else if (isHelp || asksForHelp(args)) {
            EtcdctlHelp.of(command.get(), streams.out());
        } else {
            v3(command.get(), args);
        }
    }

    private void v3(V3Subcommand command, List<String> args) throws InterruptedException {
        try {
            new V3Program(context).run(command, args);
        } catch (GoFlagException e) {
            EtcdctlHelp.of(command, streams.out());
            throw new CtlException(1, "Error: %1$s\n\nError: %1$s".formatted(e.getMessage()));
        }
    }

    /** Whether a command group was called without a known subcommand. */
    private static boolean isGroup(List<String> called) {
        return Stream.of(V3Subcommand.values()).anyMatch(it -> it.words().startsWith(called.getFirst() + " "));
    }

    private static boolean isHelp(String arg) {
        return arg.equals("help");
    }

    /** Prints help when no command was given, and fails if the flags are invalid. */
    private void overview(List<String> args, Consumer<List<String>> parser, String beforeError) {
        EtcdctlHelp.overview(streams.out());
        if (asksForHelp(args)) {
            return;
        }
        try {
            parser.accept(args);
        } catch (GoFlagException e) {
            throw new CtlException(1, beforeError + e.getMessage());
        }
    }
}
