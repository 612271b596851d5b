package turtlelab.labctl.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import turtlelab.classroom.command.CommandInterpreter;
import turtlelab.common.base.Clock;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.ShutdownHook;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.UserLocale;
import turtlelab.common.client.grpc.GrpcChannels;
import turtlelab.common.discovery.dns.NameServerOverride;
import turtlelab.common.host.CmdArguments;
import turtlelab.common.tls.TlsFiles;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.exec.LabException;
import turtlelab.etcdctl.EtcdctlMain;
import turtlelab.etcdctl.EtcdutlMain;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.labctl.cli.room.RoomAgent;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.debug.DebugOutput;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.registry.LabRegistry;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.render.ErrorPrinter;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.PrintStreamWriter;
import turtlelab.labctl.render.ProgramName;
import turtlelab.labctl.render.Terminal;

/** The entry point of labctl. When launched as etcdctl it delegates to {@link EtcdctlMain}. */
@Command(
        name = "labctl",
        header = {
            "Creates an etcd cluster, breaks it, heals it and explains it.",
            "A turtle is one node of it: it runs turtled, which speaks etcd's API, or etcd."
        },
        synopsisSubcommandLabel = "COMMAND",
        footer = "%n`labctl help COMMAND` explains a command; --all lists every summary.")
public final class Labctl implements CliSession.Source, CommandInterpreter {

    private static final String NAME_SERVER = "TURTLE_DNS_SERVER";

    private final CliSession session;

    /** Whether the user invoked this command directly, not through another command. */
    private final boolean isTopLevel;

    public Labctl(CliSession session) {
        this(session, true);
    }

    private Labctl(CliSession session, boolean isTopLevel) {
        this.session = session;
        this.isTopLevel = isTopLevel;
    }

    /** Runs labctl, or etcdctl where the launcher asks for it, on this process's streams. */
    public static void main(String... given) {
        Thread.currentThread().setUncaughtExceptionHandler((_, error) -> exitAfter(error));
        var args = takeDebugFlag(readArguments(given));
        UserLocale.findUndecoded(args).ifPresent(it -> {
            System.err.println((isEtcdctl() ? "Error: " : "labctl: ") + it);
            System.exit(ExitCodes.USAGE);
        });
        NameServerOverride.disableCache();
        useOwnNameServer(System.getenv().getOrDefault(NAME_SERVER, ""));
        boolean isClient = isEtcdctl() || isCtl(args);
        useInvokedName(isClient);
        // Initializing libraries is most of a short command. A second CPU starts with the one that
        // this thread needs last.
        Thread.ofPlatform().daemon().name("preload").start(isClient ? GrpcChannels::preload : LabFolder::preload);
        System.exit(new Labctl(session(System.getenv(), Path.of("").toAbsolutePath())).run(args));
    }

    /** Without the exit, the threads of a library would keep the JVM alive after its main thread has died. */
    private static void exitAfter(Throwable error) {
        try {
            error.printStackTrace(System.err);
        } finally {
            System.exit(ExitCodes.UNAVAILABLE);
        }
    }

    private static List<String> readArguments(String... given) {
        try {
            return CmdArguments.resolve(List.of(given), System.getenv());
        } catch (IllegalArgumentException e) {
            System.err.println("labctl: " + e.getMessage());
            System.exit(ExitCodes.USAGE);
            throw e;
        }
    }

    /** Turns the trace on if it is asked for, and returns the other arguments. etcdctl has a --debug of its own. */
    private static String[] takeDebugFlag(List<String> given) {
        var args = new ArrayList<>(given);
        int at = args.indexOf(DebugOutput.FLAG);
        boolean isOwn = at >= 0
                && !isEtcdctl()
                && at < SeatArguments.ownCount(args)
                && !args.subList(0, at).contains(CtlCommand.NAME);
        if (isOwn) {
            args.remove(at);
        }
        if (isOwn || DebugOutput.isRequestedBy(System.getenv())) {
            DebugOutput.enable(System.err, System.getenv());
        }
        return args.toArray(new String[0]);
    }

    private static boolean isCtl(String... args) {
        return String.join(" ", args).matches("(?s)(--seat[= ]\\S+ )?ctl( .*)?");
    }

    /** Resolves names through the lab's DNS server, if the environment specifies one. */
    private static void useOwnNameServer(String hostPort) {
        try {
            if (!hostPort.isEmpty()) {
                NameServerOverride.use(hostPort);
            }
        } catch (IllegalArgumentException e) {
            System.err.println("labctl: " + NAME_SERVER + ": " + e.getMessage());
            System.exit(ExitCodes.USAGE);
        }
    }

    /**
     * Makes all further output name labctl as it was invoked.
     *
     * @param hasData whether stdout carries user data, which must not be rewritten
     */
    private static void useInvokedName(boolean hasData) {
        var name = invokedName();
        System.setErr(name.wrap(System.err));
        if (!hasData) {
            System.setOut(name.wrap(System.out));
        }
    }

    private static ProgramName invokedName() {
        return ProgramName.of(System.getProperty("labctl.called", "labctl"), LabctlCommands::names);
    }

    private static boolean isEtcdctl() {
        return "etcdctl".equals(System.getProperty("labctl.personality"));
    }

    /** A session with this process's streams and this machine's programs. */
    public static CliSession session(Map<String, String> environment, Path folder) {
        var streams = StdStreams.ofProcess();
        return new CliSession(
                streams,
                Terminal.of(streams, environment),
                environment,
                folder,
                Drivers::open,
                new LiveLab.HostContext(
                        ProgramLocator.ofThisMachine(environment), Clock.SYSTEM, ClientVariables.login(environment)),
                LabRegistry.of(environment));
    }

    @Override
    public CliSession session() {
        return session;
    }

    @Override
    public int call(CliSession other, List<String> args) {
        return new Labctl(other, false).run(args.toArray(String[]::new));
    }

    @Override
    public int callEtcdctl(CliSession other, List<String> args) {
        return CommandRecorder.run(other, new Labctl(other).inFull(args), it -> new Labctl(it).etcdctl(args));
    }

    /**
     * Runs one command line.
     *
     * @return the exit code
     */
    public int run(String... args) {
        try {
            if (EtcdutlCommand.NAME.equals(System.getProperty("labctl.personality"))) {
                return EtcdutlMain.run(List.of(args), setting(session.environment()));
            }
            if (isEtcdctl()) {
                return callEtcdctl(session, List.of(args));
            }
            var seatArgs = SeatArguments.of(session, List.of(args));
            return CommandRecorder.run(
                    seatArgs.session(),
                    isCtl(args)
                            ? inFull(seatArgs.args().subList(1, seatArgs.args().size()))
                            : seatArgs.args(),
                    it -> new Labctl(it, isTopLevel).dispatch(seatArgs.args().toArray(String[]::new)));
        } catch (LabException e) { // no such seat, or the lab's record is damaged
            return failed(e);
        }
    }

    /** An etcdctl command line as lessons and incidents record it. */
    private List<String> inFull(List<String> args) {
        return Stream.concat(Stream.of(CtlCommand.NAME), EtcdctlMain.complete(args, session.environment()).stream())
                .toList();
    }

    /** The program etcdctl keeps the timeouts of the original. In the command box it waits for a slowed lab. */
    private int etcdctl(List<String> args) {
        var context = setting(session.environment());
        return EtcdctlMain.run(args, isEtcdctl() ? context : CtlCommand.withLabTime(context, session, args));
    }

    private int dispatch(String... args) {
        if (args.length > 0 && args[0].equals(CtlCommand.NAME)) {
            return ctl(List.of(args).subList(1, args.length));
        }
        if (args.length > 0 && args[0].equals(EtcdutlCommand.NAME)) {
            return EtcdutlMain.run(List.of(args).subList(1, args.length), setting(session.environment()));
        }
        var line = commandLine(LabctlCommands.neededBy(args));
        if (args.length == 0) {
            return line.execute(HelpCommand.NAME);
        }
        return line.execute(normalize(line, args));
    }

    /** The arguments in the order and the spelling that the commands expect. */
    static String[] normalize(CommandLine root, String... args) {
        return ArgumentReorderer.reorder(root, LegacySpellings.translate(HelpCommand.moveToFront(root, args)));
    }

    private int ctl(List<String> args) {
        var environment = CtlCommand.environment(session, args, isTopLevel);
        return EtcdctlMain.runGuarded(args, CtlCommand.inLab(setting(environment), session, args));
    }

    /** Updates the lab registry after any command, since even a failed one may change its lab. */
    private int runAndRegister(CommandLine.ParseResult parsed) {
        var command = parsed.asCommandLineList().getLast();
        var labs = command.getMixins().values().stream()
                .filter(LabOptions.class::isInstance)
                .map(LabOptions.class::cast)
                .toList();
        try {
            if (isTopLevel) {
                labs.forEach(lab -> LabChanges.announce(command.getParseResult(), lab));
            }
            return new CommandLine.RunLast().execute(parsed);
        } finally {
            for (var lab : labs) {
                lab.updateRegistry();
                RoomAgent.afterCommand(parsed.subcommand().commandSpec().name(), isTopLevel, lab);
            }
        }
    }

    private CtlContext setting(Map<String, String> environment) {
        var snapshots = new TurtledSnapshots(ProgramLocator.ofThisMachine(environment));
        return new CtlContext(
                session.streams(), environment, Clock.SYSTEM, MemberAddGuard.NONE, snapshots, TlsFiles.NONE);
    }

    CommandLine commandLine(List<Class<?>> commands) {
        var line = new CommandLine(this);
        addCommands(line, commands);
        var streams = session.streams();
        line.setOut(PrintStreamWriter.on(streams.out()));
        line.setErr(PrintStreamWriter.on(streams.err()));
        line.setColorScheme(CommandLine.Help.defaultColorScheme(
                session.terminal().colours() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));

        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        _ -> HelpCommand.wantsAll(line) ? LabctlCommands.listByTask() : LabctlCommands.listEveryday());
        new HelpLayout(session.terminal().proseWidth(), invokedName().extraWidth()).applyTo(line);
        session.seat().map(SeatArguments::defaults).ifPresent(line::setDefaultValueProvider);
        line.setExpandAtFiles(isTopLevel); // a page or a lesson must not read files that way
        line.setExecutionStrategy(this::runAndRegister);
        line.setParameterExceptionHandler((e, _) -> usageError(e));
        line.setExecutionExceptionHandler((e, _, _) -> failed(e));
        return line;
    }

    /** Gives the root these commands, with all settings that affect how they are parsed. */
    static void addCommands(CommandLine root, List<Class<?>> commands) {
        // A subcommand's modelTransformer is applied only if it has its own CommandLine.
        commands.forEach(command -> root.addSubcommand(new CommandLine(command)));
        root.getSubcommands().computeIfPresent("exec", (_, exec) -> exec.setStopAtPositional(true));
        addSharedOptions(root);
        root.setCaseInsensitiveEnumValuesAllowed(true);
    }

    private static void addSharedOptions(CommandLine command) {
        command.getSubcommands().values().forEach(Labctl::addSharedOptions);
        if (command.getCommandSpec().findOption("--lab") != null) {
            command.getCommandSpec().addOption(SeatArguments.option());
        }
        if (command.getCommandSpec().findOption("-h") != null) {
            return; // it has its own
        }
        command.getCommandSpec()
                .addOption(CommandLine.Model.OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Show this help.")
                        .build());
    }

    private int usageError(ParameterException e) {
        new UsageErrorHandler(e).lines().forEach(session.streams().err()::println);
        return ExitCodes.USAGE;
    }

    private int failed(Exception e) {
        if (e instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
            return ExitCodes.INTERRUPTED; // the Ctrl-C handler has printed the message
        }
        var err = session.streams().err();
        var messages = ErrorPrinter.lines(e);
        // Libraries wrap an interrupt in exceptions of their own, and a cleanup clears the thread's flag.
        if (messages.isEmpty() && ShutdownHook.isJvmExiting()) {
            DebugLog.trace("the interrupted command failed", e);
            return ExitCodes.INTERRUPTED;
        }
        messages.forEach(line -> err.println("labctl: " + line));
        if (messages.isEmpty()) {
            e.printStackTrace(err);
            DebugLog.recordFailure("a command failed", e);
        } else {
            DebugLog.trace("the cause", e);
        }
        return ExitCodes.of(e);
    }
}
