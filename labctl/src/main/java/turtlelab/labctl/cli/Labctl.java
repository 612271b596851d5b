package turtlelab.labctl.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import turtlelab.ctl.EtcdctlMain;
import turtlelab.ctl.setting.AddGuard;
import turtlelab.ctl.setting.Setting;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Streams;
import turtlelab.join.srv.OwnNameServer;
import turtlelab.join.tls.TlsFiles;
import turtlelab.labctl.cli.open.Caller;
import turtlelab.labctl.cli.open.ClientVariables;
import turtlelab.labctl.cli.open.Complaint;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.cli.room.Messenger;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.lab.roster.Roster;
import turtlelab.labctl.render.OwnName;
import turtlelab.labctl.render.Terminal;
import turtlelab.labctl.render.TextWriter;

/**
 * The entry point of labctl. When launched as etcdctl it delegates to {@link EtcdctlMain}.
 */
@Command(
        name = "labctl",
        header = {
            "Creates an etcd cluster, breaks it, heals it and explains it.",
            "A turtle is one node of it: it runs turtled, which speaks etcd's API, or etcd."
        },
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "%nBegin with `labctl up`; `labctl help COMMAND` explains a command.",
            "Exit codes: 0 ok, 1 usage, 2 refused, 3 full, 4 failed, 5 unhealthy, 6 lost a race,"
                    + " 7 check failed, 8 nothing proved."
        })
public final class Labctl implements Session.Source, Caller {

    private static final String NAME_SERVER = "TURTLE_DNS_SERVER";
    private static final int HELP_WIDTH = 80;
    private static final int LEAST_WIDTH = 55; // picocli's minimum

    private final Session session;

    /**
 * Whether the user invoked this command directly, not through another command.
 */
    private final boolean isTyped;

    public Labctl(Session session) {
        this(session, true);
    }

    private Labctl(Session session, boolean isTyped) {
        this.session = session;
        this.isTyped = isTyped;
    }

    /** Runs labctl, or etcdctl where the launcher asks for it, on this process's streams. */
    public static void main(String... words) {
        OwnNameServer.rememberNothing();
        useOwnNameServer(System.getenv().getOrDefault(NAME_SERVER, ""));
        useOwnName(speaksEtcdctl() || isCtl(words));
        System.exit(new Labctl(session(System.getenv(), Path.of("").toAbsolutePath())).run(words));
    }

    private static boolean isCtl(String... words) {
        return String.join(" ", words).matches("(?s)(--seat[= ]\\S+ )?ctl( .*)?");
    }

    /**
 * Resolves names through the lab's DNS server, if the environment specifies one.
 */
    private static void useOwnNameServer(String hostPort) {
        try {
            if (!hostPort.isEmpty()) {
                OwnNameServer.use(hostPort);
            }
        } catch (IllegalArgumentException e) {
            System.err.println("labctl: " + NAME_SERVER + ": " + e.getMessage());
            System.exit(ExitCodes.USAGE);
        }
    }

    /**
 * Makes all further output name labctl as it was invoked.
 * @param hasData whether stdout carries user data, which must not be rewritten
 */
    private static void useOwnName(boolean hasData) {
        var name = ownName();
        System.setErr(name.on(System.err));
        if (!hasData) {
            System.setOut(name.on(System.out));
        }
    }

    private static OwnName ownName() {
        return OwnName.of(System.getProperty("labctl.called", "labctl"), Verbs.names());
    }

    private static boolean speaksEtcdctl() {
        return "etcdctl".equals(System.getProperty("labctl.personality"));
    }

    /**
 * A session with this process's streams and this machine's programs.
 */
    public static Session session(Map<String, String> environment, Path folder) {
        var streams = Streams.ofProcess();
        return new Session(
                streams,
                Terminal.of(streams, environment),
                environment,
                folder,
                Drivers::open,
                new LiveLab.Surroundings(
                        Programs.ofThisMachine(environment),
                        Clock.SYSTEM,
                        ClientVariables.login(environment)),
                Roster.of(environment));
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    public int call(Session other, List<String> words) {
        return new Labctl(other, false).run(words.toArray(String[]::new));
    }

    /**
     * Runs one command line.
     *
     * @return the exit code
     */
    public int run(String... words) {
        try {
            if (speaksEtcdctl()) {
                return Noting.run(
                        session,
                        Stream.concat(Stream.of(CtlCommand.NAME), Stream.of(words)).toList(),
                        it -> new Labctl(it).etcdctl(List.of(words)));
            }
            var seating = Seating.of(session, List.of(words));
            return Noting.run(
                    seating.session(),
                    seating.words(),
                    it ->
                            new Labctl(it, isTyped)
                                    .runSeated(seating.words().toArray(String[]::new)));
        } catch (LabFailure e) { // no such seat, or the lab's record is damaged
            return failed(e);
        }
    }

    private int etcdctl(List<String> words) {
        return EtcdctlMain.run(words, setting(session.environment()));
    }

    private int runSeated(String... words) {
        if (words.length > 0 && words[0].equals(CtlCommand.NAME)) {
            return ctl(List.of(words).subList(1, words.length));
        }
        var line = commandLine(Verbs.neededBy(words));
        return line.execute(
                words.length == 0
                        ? new String[] {"help"}
                        : VerbFirst.of(line, LegacySpellings.translate(words)));
    }

    private int ctl(List<String> words) {
        var environment = CtlCommand.environment(session, words);
        return EtcdctlMain.runGuarded(
                words, CtlCommand.inLab(setting(environment), session, words));
    }

    /**
 * Updates the lab registry after any command, since even a failed one may change its lab.
 */
    private int runAndEnrol(CommandLine.ParseResult parsed) {
        try {
            return new CommandLine.RunLast().execute(parsed);
        } finally {
            for (var mixin : parsed.asCommandLineList().getLast().getMixins().values()) {
                if (mixin instanceof LabOptions lab) {
                    lab.enrol();
                    Messenger.after(parsed.subcommand().commandSpec().name(), isTyped, lab);
                }
            }
        }
    }

    private Setting setting(Map<String, String> environment) {
        var snapshots = new TurtledSnapshots(Programs.ofThisMachine(environment));
        return new Setting(
                session.streams(),
                environment,
                Clock.SYSTEM,
                AddGuard.NONE,
                snapshots,
                TlsFiles.NONE);
    }

    CommandLine commandLine(List<Class<?>> verbs) {
        var line = new CommandLine(this);
        // A subcommand's modelTransformer is applied only if it has its own CommandLine.
        verbs.forEach(verb -> line.addSubcommand(new CommandLine(verb)));
        var streams = session.streams();
        line.setOut(TextWriter.on(streams.out()));
        line.setErr(TextWriter.on(streams.err()));
        line.setUsageHelpWidth(Math.max(LEAST_WIDTH, HELP_WIDTH - ownName().surplus()));
        line.setColorScheme(
                CommandLine.Help.defaultColorScheme(
                        session.terminal().colours()
                                ? CommandLine.Help.Ansi.ON
                                : CommandLine.Help.Ansi.OFF));
        line.getSubcommands().computeIfPresent("exec", (_, exec) -> exec.setStopAtPositional(true));
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Verbs::listByTask);
        addSharedOptions(line);
        session.seat().map(Seating::defaults).ifPresent(line::setDefaultValueProvider);
        line.setExecutionStrategy(this::runAndEnrol);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setParameterExceptionHandler((e, _) -> misused(e));
        line.setExecutionExceptionHandler((e, _, _) -> failed(e));
        return line;
    }

    private static void addSharedOptions(CommandLine verb) {
        verb.getSubcommands().values().forEach(Labctl::addSharedOptions);
        if (verb.getCommandSpec().findOption("--lab") != null) {
            verb.getCommandSpec().addOption(Seating.option());
        }
        if (verb.getCommandSpec().findOption("-h") != null) {
            return; // "help" has its own
        }
        verb.getCommandSpec()
                .addOption(
                        CommandLine.Model.OptionSpec.builder("-h", "--help")
                                .usageHelp(true)
                                .description("Show this help.")
                                .build());
    }

    private int misused(ParameterException e) {
        new Misused(e).lines().forEach(session.streams().err()::println);
        return ExitCodes.USAGE;
    }

    private int failed(Exception e) {
        if (e instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
            return ExitCodes.INTERRUPTED; // the Ctrl-C handler has printed the message
        }
        var err = session.streams().err();
        var complaint = Complaint.about(e);
        complaint.forEach(line -> err.println("labctl: " + line));
        if (complaint.isEmpty()) {
            e.printStackTrace(err);
        }
        return ExitCodes.of(e);
    }
}
