package turtlelab.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.flag.FlagFailure;
import turtlelab.ctl.flag.GoFlags;
import turtlelab.ctl.flag.Pflags;
import turtlelab.ctl.setting.AddGuard;
import turtlelab.ctl.setting.Setting;
import turtlelab.ctl.v2.V2Program;
import turtlelab.ctl.v2.V2Verb;
import turtlelab.ctl.v2.call.V2Flags;
import turtlelab.ctl.v3.V3Flags;
import turtlelab.ctl.v3.V3Program;
import turtlelab.ctl.v3.V3Verb;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Streams;

/**
 * The entry point of the etcdctl-compatible client: {@code labctl ctl …} and {@code bin/etcdctl …}.
 */
public final class EtcdctlMain {

    private static final int INTERRUPTED = 130;

    private final Setting setting;
    private final Streams streams;

    private EtcdctlMain(Setting setting) {
        this.setting = setting;
        this.streams = setting.streams();
    }

    /**
     * Runs one etcdctl command line.
     *
     * @param environment where {@code ETCDCTL_*} settings are looked up
     * @return etcdctl's exit code
     */
    public static int run(List<String> words, Streams streams, Map<String, String> environment) {
        return run(words, new Setting(streams, environment, Clock.SYSTEM));
    }

    /**
 * Runs one etcdctl command line with a quorum guard, which {@code member add --force} skips.
 */
    public static int runGuarded(List<String> words, Setting setting) {
        var own = new ArrayList<>(words);
        var adds = Commands.of(words).stream().limit(2).toList().equals(List.of("member", "add"));
        var forced = adds && own.removeIf(AddGuard.FORCE::equals);
        return run(own, forced ? setting.guardedBy(AddGuard.NONE) : setting);
    }

    /** Runs one etcdctl command line. */
    public static int run(List<String> words, Setting setting) {
        var streams = setting.streams();
        var encoded =
                new Streams(
                        streams.in(),
                        new PrintStream(streams.out(), true, UTF_8),
                        new PrintStream(streams.err(), true, UTF_8));
        return new EtcdctlMain(setting.on(encoded)).run(words);
    }

    private int run(List<String> words) {
        try {
            var commands = Commands.of(words);
            var chosen = Api.chosen(setting.environment());
            switch (chosen.orElseGet(() -> Api.ofForm(words, commands))) {
                case V2 -> v2(words, commands);
                case V3 -> v3(words, commands);
            }
            return 0;
        } catch (CtlFailure e) {
            tell(e.text());
            return e.exitCode();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return INTERRUPTED;
        }
    }

    private void tell(String text) {
        if (!text.isEmpty()) {
            streams.err().println(text);
        }
    }

    private static boolean asksForHelp(List<String> words) {
        int end = words.indexOf("--");
        var flags = end < 0 ? words : words.subList(0, end);
        return flags.contains("--help") || flags.contains("-h");
    }

    private void v2(List<String> words, List<String> commands) throws InterruptedException {
        if (commands.isEmpty() && (words.contains("--version") || words.contains("-v"))) {
            streams.out().println("etcdctl version: 3.4.23\nAPI version: 2");
            return;
        }
        if (commands.isEmpty()) {
            overview(words, new GoFlags(V2Flags.GLOBAL)::parse, "");
            return;
        }
        boolean isHelp = isHelp(commands.getFirst()) || commands.getFirst().equals("h");
        var called = isHelp ? commands.subList(1, commands.size()) : commands;
        var verb = V2Verb.of(called);
        if (called.isEmpty()) {
            Help.overview(streams.out());
        } else if (verb.isEmpty()) {
            v2Group(called);
        } else if (isHelp) {
            Help.of(verb.get(), streams.out());
        } else {
            v2(verb.get(), words);
        }
    }

    private void v2(V2Verb verb, List<String> words) throws InterruptedException {
        var program = new V2Program(setting);
        var flags = program.flags(verb, words);
        if (flags.isOn(V2Flags.HELP)) {
            Help.of(verb, streams.out());
        } else {
            program.run(verb, flags);
        }
    }

    /**
 * Handles a command group that was called without a known subcommand.
 */
    private void v2Group(List<String> called) {
        var group = V2Verb.group(called.getFirst());
        if (group.isEmpty() || (called.size() > 1 && !isHelp(called.get(1)))) {
            throw Unknown.v2(group.isEmpty() ? called.getFirst() : called.get(1));
        }
        Help.of(group, streams.out());
    }

    private void v3(List<String> words, List<String> commands) throws InterruptedException {
        if (commands.isEmpty()) {
            overview(words, new Pflags(V3Flags.GLOBAL)::parse, "Error: ");
            return;
        }
        boolean isHelp = isHelp(commands.getFirst());
        var called = isHelp ? commands.subList(1, commands.size()) : commands;
        var verb = V3Verb.of(called);
        if (verb.isEmpty()) {
            if (!isHelp && !isGroup(called)) {
                throw Unknown.v3(called.getFirst());
            }
            Help.overview(streams.out());
        } else if (isHelp || asksForHelp(words)) {
            Help.of(verb.get(), streams.out());
        } else {
            v3(verb.get(), words);
        }
    }

    private void v3(V3Verb verb, List<String> words) throws InterruptedException {
        try {
            new V3Program(setting).run(verb, words);
        } catch (FlagFailure e) {
            Help.of(verb, streams.out());
            throw new CtlFailure(1, "Error: %1$s\n\nError: %1$s".formatted(e.getMessage()));
        }
    }

    /**
 * Whether a command group was called without a known subcommand.
 */
    private static boolean isGroup(List<String> called) {
        return Stream.of(V3Verb.values())
                .anyMatch(it -> it.words().startsWith(called.getFirst() + " "));
    }

    private static boolean isHelp(String word) {
        return word.equals("help");
    }

    /**
 * Prints help when no command was given, and fails if the flags are invalid.
 */
    private void overview(List<String> words, Consumer<List<String>> parser, String beforeError) {
        Help.overview(streams.out());
        if (asksForHelp(words)) {
            return;
        }
        try {
            parser.accept(words);
        } catch (FlagFailure e) {
            throw new CtlFailure(1, beforeError + e.getMessage());
        }
    }
}
