package turtlelab.classroom.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.classroom.command.AllowList;
import turtlelab.classroom.command.CommandProfile;
import turtlelab.classroom.command.CommandTrait;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.command.ShortPaths;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.lesson.run.ExerciseTools;
import turtlelab.classroom.lesson.run.LessonEnvironment;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.ShutdownHook;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ErrorPrinter;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.Terminal;
import turtlelab.labctl.tools.ToolInstaller;

/** A runner of labctl or a client for the command box. It runs in this process, and no shell reads it. */
public record TypedCommandRunner(LabWorkspace workspace, CommandGate gate) {

    private static final Set<String> ENDPOINT_FLAGS = Set.of("endpoints", "endpoint", "peers");

    /** etcdctl's snapshot commands ignore these, and guides pass them. etcdutl would reject them. */
    private static final Set<String> CONNECTION_FLAGS = Set.of("endpoints", "cacert", "cert", "key", "user");

    /** Runs the labctl command of a page's button under the same policy. */
    public int runAction(List<String> args, PrintStream out) throws InterruptedException {
        return guard(out::println, () -> execute(new LessonLine.Run(args, false, ""), Map.of(), out, out));
    }

    /** Spells the files in a text as the participant would type them. */
    public String shortenPaths(String text) {
        var scope = tools().scope();
        return ShortPaths.apply(text, scope.scratch(), scope.certs());
    }

    interface Work {
        int run() throws IOException, InterruptedException;
    }

    /** Runs the work, and turns its refusal or failure into a message and an exit code. */
    static int guard(Consumer<String> errors, Work work) throws InterruptedException {
        try {
            return work.run();
        } catch (RefusedLineException | InvalidLessonException e) {
            errors.accept("Refused: " + e.getMessage());
            return ExitCodes.USAGE;
        } catch (LabException | UncheckedIOException e) {
            ErrorPrinter.lines(e).forEach(errors);
            return ExitCodes.of(e);
        } catch (IOException e) {
            errors.accept(IoErrors.describe(e));
            return ExitCodes.UNAVAILABLE;
        }
    }

    ExerciseTools tools() {
        return new ExerciseTools(new LessonEnvironment(workspace));
    }

    int execute(LessonLine.Run run, Map<String, String> variables, PrintStream out, PrintStream err)
            throws IOException, InterruptedException {
        var tools = tools();

        var scope = tools.scope();
        var lab = workspace.find();
        var typed = lab.map(it -> EndpointNames.resolve(run.args(), it)).orElse(run.args());
        var defaults = lab.map(it -> findRestoreDefaults(typed, variables, it)).orElse(List.of());
        var completed = Stream.concat(typed.stream(), defaults.stream()).toList();
        var allowed = new AllowList(CommandProfile.SEAT, scope).check(completed, run.input(), variables);
        if (!defaults.isEmpty()) {
            err.println("The default peer URL, localhost:2380, is outside your lab, so the box adds: "
                    + String.join(" ", defaults));
        }
        var command = allowed.command();
        if (command.name().equals("labctl lesson next") && !command.flags().containsKey("help")) {
            var planned = tools.findLessonAtEnd().flatMap(gate::findNextOnAgenda);
            if (planned.isPresent()) {
                var start = new ArrayList<>(planned.get());
                start.addAll(run.args().subList(2, run.args().size()));
                return execute(new LessonLine.Run(start, false, ""), variables, out, err);
            }
        }
        var args = allowed.args();
        checkLab(command, lab);
        if (run.command().equals("kubectl")) {
            return runReal(command, args, run.input(), out);
        }
        if (args.stream().anyMatch(it -> it.contains(scope.scratch()))) {
            tools.createScratch();
        }
        if (command.name().matches("v3 snapshot (status|restore)") && tools.hasRealEtcdutl()) {
            return runReal(command, toEtcdutl(command), "", out);
        }
        boolean needsEndpoints = run.command().equals("etcdctl")
                && Collections.disjoint(command.flags().keySet(), ENDPOINT_FLAGS);
        var streams = new StdStreams(new ByteArrayInputStream(run.input().getBytes(UTF_8)), out, err, () -> false);
        var session = session(streams, variables, needsEndpoints ? lab : Optional.empty());
        boolean startsNodes = command.has(CommandTrait.STARTS_NODES)
                || (command.name().equals("labctl lesson next") && tools.nextCreatesLab());
        return gate.pass(command, startsNodes, () -> ShutdownHook.callEmbedded(() -> call(allowed, session)));
    }

    private static List<String> findRestoreDefaults(List<String> args, Map<String, String> variables, LiveLab lab) {
        if (!args.contains("restore")) {
            return List.of();
        }
        var peerUrls = new LinkedHashMap<String, String>();
        lab.spec().nodes().forEach(it -> peerUrls.put(it.name(), lab.urls(it).peer()));
        return RestoreDefaults.findMissing(ParsedCommand.parse(args, variables), peerUrls);
    }

    private int call(AllowList.Allowed allowed, CliSession session) {
        checkLab(allowed.command()); // it may have changed in the queue
        var args = allowed.args();
        return args.getFirst().equals("etcdctl")
                ? workspace.interpreter().callEtcdctl(session, args.subList(1, args.size()))
                : workspace.interpreter().call(session, args);
    }

    void checkLab(ParsedCommand command) {
        checkLab(command, workspace.find());
    }

    /** Without a lab, a client would fall back to an address of this machine. */
    private static void checkLab(ParsedCommand command, Optional<LiveLab> lab) {
        if (lab.isPresent() && command.needsLab()) {
            new ClusterProbe(lab.get()).requireOwnEndpoints();
        }
        if (lab.isEmpty() && command.needsLab()) {
            throw new RefusedLineException("there is no lab: start a lesson, or run `labctl up`");
        }
        if (lab.isPresent()
                && command.name().equals("labctl add")
                && lab.get().spec().nodes().size() >= AllowList.MAX_NODES) {
            throw new RefusedLineException("a lab has at most " + AllowList.MAX_NODES + " nodes here");
        }
        if (lab.isPresent()
                && lab.get().driver() instanceof MachineDriver
                && (command.has(CommandTrait.DESTROYS_MACHINES)
                        || command.flags().containsKey("replace"))) {
            throw new RefusedLineException("that could destroy machines: run it in a terminal");
        }
    }

    /** Rebuilt from what was checked, since another parser reads it. */
    private static List<String> toEtcdutl(ParsedCommand command) {
        var args =
                new ArrayList<>(List.of(command.name().replace("v3", "etcdutl").split(" ", -1)));
        args.addAll(command.operands());
        command.flags().forEach((name, values) -> {
            if (!CONNECTION_FLAGS.contains(name)) {
                args.add("--" + name + "=" + values.getLast());
            }
        });
        return args;
    }

    /** The variables of the user who runs the server may name another cluster. */
    private CliSession session(StdStreams streams, Map<String, String> variables, Optional<LiveLab> endpointsOf) {
        var environment = new HashMap<>(workspace.session().environment());
        environment.keySet().removeIf(it -> it.matches("ETCD(CTL)?_.*") && !it.endsWith("_TIMEOUT"));
        environment.putAll(variables);
        environment.put(ToolInstaller.CONSENT, "no");
        endpointsOf.ifPresent(it -> environment.putIfAbsent("ETCDCTL_ENDPOINTS", it.endpoints()));
        return workspace
                .session()
                .with(streams, Terminal.none())
                .with(environment)
                .in(workspace.folder().path().resolveSibling(""));
    }

    private int runReal(ParsedCommand command, List<String> args, String input, PrintStream out)
            throws InterruptedException {
        return gate.pass(command, false, () -> {
            try {
                var result = tools().runReal(args, input);
                result.output().lines().forEach(out::println);
                return result.exit();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
