package turtlelab.features.abilities;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.HasTeardown;
import turtlelab.common.base.UserLocale;
import turtlelab.common.host.ProcSockets;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.process.BackgroundProcess;
import turtlelab.features.process.ProcessGroup;
import turtlelab.features.process.ProcessOutput;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.provider.ClientVariables;

/** The Screenplay ability to run shell commands that are connected to the scenario's lab. */
public final class RunCommands implements Ability, HasTeardown {
    /** A program that is missing is usually reported by then; else at the end of the scenario. */
    private static final Duration START_CHECK = Duration.ofMillis(200);

    private final ScenarioLabHolder holder;
    private final Path featureFolder;
    private final Map<String, BackgroundProcess> background = new LinkedHashMap<>();
    private final List<String> unexpectedExits = new ArrayList<>();
    private Optional<ProcessGroup> last = Optional.empty();
    private boolean hasHadFault;

    public RunCommands(ScenarioLabHolder holder, Path featureFolder) {
        this.holder = holder;
        this.featureFolder = featureFolder;
    }

    public static RunCommands as(Actor actor) {
        return actor.abilityTo(RunCommands.class);
    }

    /** Runs a script, and returns its exit code; empty if it was killed at the limit. */
    public OptionalInt run(String script, Duration limit) {
        try (var command = launch(script, Map.of())) {
            last = Optional.of(command);
            return command.await(limit);
        }
    }

    /** The latest finished command. */
    public ProcessGroup last() {
        return last.orElseThrow(() -> new IllegalStateException("no command has been run"));
    }

    /** Starts a script in the background, with endpoints of its own. */
    public void start(String name, String script) {
        if (isProcess(name)) {
            if (named(name).isRunning()) {
                throw new IllegalStateException("%s is running already: use another name".formatted(name));
            }
            named(name).findUnexpectedExit().ifPresent(unexpectedExits::add);
        }
        var live = holder.lab().live();
        var client = holder.lab().clients().nameOf(name, live);
        var endpoints = Waits.get(() -> new ClientEndpoints(live).open(client));
        var process = new BackgroundProcess(
                name, client, script, launch(script, Map.of(ClientVariables.ENDPOINTS, endpoints)));
        background.put(name, process);
        process.requireStarted(START_CHECK);
    }

    /** Kills the process, and starts its script again. */
    public void restart(String name) {
        var process = named(name);
        if (process.isRunning()) {
            process.expectExit();
        }
        process.group().close();
        start(name, process.script());
    }

    public boolean isProcess(String name) {
        return background.containsKey(name);
    }

    public BackgroundProcess named(String name) {
        var process = background.get(name);
        if (process == null) {
            throw new IllegalStateException(
                    "no process %s was started; there are %s".formatted(name, background.keySet()));
        }
        return process;
    }

    /** Must precede each fault, for the steps about the output since then. */
    public void markFault() {
        hasHadFault = true;
        background.values().forEach(BackgroundProcess::markFault);
    }

    public ProcessOutput outputSinceFault(String name) {
        if (!hasHadFault) {
            throw new IllegalStateException("this scenario has had no fault");
        }
        return named(name).outputSinceFault();
    }

    /** The exits that no step caused or checked. */
    public List<String> findUnexpectedExits() {
        return Stream.concat(
                        unexpectedExits.stream(),
                        background.values().stream().flatMap(it -> it.findUnexpectedExit().stream()))
                .toList();
    }

    /**
     * Fails if a process under a fault is connected to a node by another way than its endpoints.
     */
    public void requireNoBypass() {
        for (var process : background.values()) {
            var lab = holder.lab();
            if (lab.faultsOf(process.client()).isEmpty()) {
                continue;
            }
            var advertised = lab.turtles().stream()
                    .map(new ClientEndpoints(lab.live())::upstream)
                    .toList();
            var direct = ProcSockets.connectedTo(advertised, process.group().pids());
            if (!direct.isEmpty()) {
                throw new AssertionError(("the fault misses the process %s, which is also connected to %s:%d:"
                                + " make it use only ETCDCTL_ENDPOINTS,"
                                + " without syncing its endpoints from the member list")
                        .formatted(
                                process.name(),
                                direct.getFirst().getHostString(),
                                direct.getFirst().getPort()));
            }
        }
    }

    /** The output of all commands, by file name. */
    public Map<String, String> outputs() {
        var outputs = new LinkedHashMap<String, String>();
        last.ifPresent(it -> outputs.put("command.txt", it.output()));
        background.forEach(
                (name, it) -> outputs.put("process-" + name + ".txt", it.group().output()));
        return outputs;
    }

    private ProcessGroup launch(String script, Map<String, String> variables) {
        holder.lab().preventReuse(); // it may change anything
        var session = RunSettings.current().session();
        var environment = ProcessGroup.withoutClusterVariables(session.environment());
        UserLocale.restore(environment);
        environment.putAll(holder.lab().variables());
        environment.putAll(variables);
        environment.put("FEATURE_DIR", featureFolder.toString());
        environment.putIfAbsent("PYTHONUNBUFFERED", "1"); // else steps would miss its output
        // Last, so that a real etcdctl is preferred.
        ProgramLocator.launchers().ifPresent(it -> environment.merge("PATH", it.toString(), (a, b) -> a + ":" + b));
        return ProcessGroup.start(
                ShellCommand.of("sh", "-c", script).with(environment).in(session.folder()));
    }

    @Override
    public void tearDown() {
        background.values().forEach(it -> it.group().close());
    }

    @Override
    public String toString() {
        return "run commands";
    }
}
