package turtlelab.classroom.lesson.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.classroom.command.AllowList;
import turtlelab.classroom.command.CommandProfile;
import turtlelab.classroom.command.CommandSyntaxException;
import turtlelab.classroom.command.CommandTrait;
import turtlelab.classroom.command.LessonScope;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.lesson.IncidentDefinition;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.http.SimpleHttp;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.SharedLoopback;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.render.ExitCodes;

/** A runner of a lesson's expanded commands, which confines them to the lesson's lab. */
record ConfinedCommandRunner(ExerciseEnvironment host, LessonPrograms programs, ProgressStore store) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_NODES = 9;

    ExerciseEnvironment.CommandResult run(List<String> args, String input) throws IOException {
        AllowList.Allowed allowed;
        try {
            allowed = check(args, input);
        } catch (CommandSyntaxException e) {
            return new ExerciseEnvironment.CommandResult(ExitCodes.USAGE, "Error: " + e.getMessage());
        }
        var program = programFor(allowed);
        if (program.isEmpty()) {
            return host.run(ofLabctl(allowed.args()), input);
        }
        var command = external(program.get(), args).in(scratch());
        var output = withInput(input, command.environment(), setup -> new LocalShell(TIMEOUT).run(command, setup));
        return new ExerciseEnvironment.CommandResult(output.exitCode(), output.out());
    }

    private interface Launcher<T> {
        T launch(Consumer<ProcessBuilder> setup) throws IOException;
    }

    /**
     * Launches a client with this standard input, and with its errors among its output. The variables replace the
     * participant's client variables, which may name another cluster.
     */
    private <T> T withInput(String input, Map<String, String> variables, Launcher<T> launcher) throws IOException {
        var file = Files.writeString(Files.createTempFile(scratch(), ".input", ""), input)
                .toFile();
        try {
            return launcher.launch(builder -> {
                builder.redirectInput(file).redirectErrorStream(true);
                builder.environment().keySet().removeIf(it -> it.matches("(?i)ETCDCTL_.*|KUBE.*|.*_proxy"));
                builder.environment().putAll(variables);
            });
        } finally {
            var _ = file.delete(); // Windows keeps the input of a background client until the lesson's folder goes
        }
    }

    /** Starts a client in the background, and returns its number. */
    int start(List<String> args, String input) throws IOException {
        var real = programFor(check(args, input)).map(it -> external(it, args));
        var command = real.orElseGet(() -> new LessonServices(host.folder()).command(ofLabctl(args)));
        var variables = real.map(ShellCommand::environment).orElse(Map.of());
        return withInput(input, variables, setup -> new BackgroundClients(store).start(command, setup));
    }

    String get(String url) throws IOException {
        scope().checkAddresses(url);
        return lab().clientConfig().http().send(SimpleHttp.Request.get(url)).body();
    }

    /** A real etcdctl reads every line as v3. */
    private AllowList.Allowed check(List<String> args, String input) {
        boolean isReal = args.getFirst().equals("etcdctl") && program(args).isPresent();
        var allowed = new AllowList(CommandProfile.LESSON, scope())
                .check(args, input, isReal ? Map.of("ETCDCTL_API", "3") : Map.of());
        var command = allowed.command();
        if (command.needsLab()) {
            new ClusterProbe(lab()).requireOwnEndpoints();
        }
        if (programs.target().onMachines()
                && (command.has(CommandTrait.DESTROYS_MACHINES)
                        || args.getFirst().equals("incident"))) {
            throw new RefusedLineException("a lesson may not destroy machines: start it without --driver");
        }
        return allowed;
    }

    /** The other words of a request for help are unchecked, so only the client that has parsed them may get them. */
    private Optional<Path> programFor(AllowList.Allowed allowed) {
        return allowed.command().isClientHelp() ? Optional.empty() : program(allowed.args());
    }

    /** The ports of the lab's present and future nodes, and those of the lesson's services. */
    LessonScope scope() {
        var addresses = new HashSet<>(new LessonServices(host.folder()).addresses());
        var live = host.existingLab().orElseGet(() -> host.live(host.described()));

        var planned = programs.target().onMachines()
                ? live.spec()
                : SharedLoopback.ofThisMachine().applyTo(live.spec().withNodes(MAX_NODES));
        for (var node : planned.nodes()) {
            var ports = planned.portsOf(node);
            var address = live.driver().location(node).address();
            addresses.addAll(List.of(
                    address,
                    address + ":" + ports.client(),
                    address + ":" + ports.peer(),
                    live.driver().endpoint(node, ports.client())));
        }
        return new LessonScope(
                addresses::contains,
                scratch().toString(),
                host.folder().certificates().toString(),
                programs.upgrade().stream().map(it -> it.path().toString()).toList());
    }

    /** The program to start; empty if labctl runs the command itself. */
    private Optional<Path> program(List<String> args) {
        return switch (args.getFirst()) {
            case "etcdctl" ->
                args.containsAll(List.of("snapshot", "restore")) ? programs.realEtcdutl() : programs.realEtcdctl();
            case "etcdutl" -> programs.realEtcdutl();
            case "kubectl" -> {
                var kubectl = host.programs().onPath("kubectl");
                if (kubectl.isEmpty() || !new KubeControlPlane(lab()).exists()) {
                    throw new RefusedLineException("it needs kubectl on the PATH, and `labctl kube up`");
                }
                yield kubectl;
            }
            default -> Optional.empty();
        };
    }

    private List<String> ofLabctl(List<String> args) {
        var all = new ArrayList<>(args);
        all.set(0, args.getFirst().replace("etcdctl", "ctl"));
        if (isHiddenSetup() && String.join(" ", args).startsWith("fault add ")) {
            all.add(2, "--hidden");
        }

        return all;
    }

    private boolean isHiddenSetup() {
        var progress = store.progress();
        if (programs.lesson().isIncident()) {
            return progress.filter(it -> it.step() == IncidentDefinition.SYMPTOMS)
                    .isPresent();
        }
        return programs.lesson().hidesCauses()
                && progress.filter(it -> !it.hasBegun()).isPresent();
    }

    private ShellCommand external(Path program, List<String> args) {
        var variables = new HashMap<String, String>();
        host.existingLab().ifPresent(lab -> {
            variables.putAll(new KubeControlPlane(lab).environment());
            if (!has(args, "--endpoints")) {
                variables.put("ETCDCTL_ENDPOINTS", lab.endpoints());
            }
        });
        var argv = new ArrayList<>(args);
        argv.set(0, program.toAbsolutePath().toString());
        return ShellCommand.of(argv).with(variables);
    }

    private static boolean has(List<String> args, String prefix) {
        return args.stream().takeWhile(it -> !it.equals("--")).anyMatch(it -> it.startsWith(prefix));
    }

    private LiveLab lab() {
        return host.existingLab().orElseThrow(() -> new RefusedLineException(StepVerdict.LAB_GONE.firstUnmet()));
    }

    private Path scratch() {
        return store.scratch();
    }
}
