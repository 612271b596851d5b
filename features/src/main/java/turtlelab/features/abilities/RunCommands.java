package turtlelab.features.abilities;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.HasTeardown;
import turtlelab.common.base.UserLocale;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.process.ProcessGroup;
import turtlelab.labctl.lab.ProgramLocator;

/** The Screenplay ability to run shell commands that are connected to the scenario's lab. */
public final class RunCommands implements Ability, HasTeardown {
    private static final int MAX_PROCESSES = 64;

    private final ScenarioLabHolder holder;
    private final Path featureFolder;
    private final Map<String, String> scripts = new HashMap<>();
    private final Map<String, ProcessGroup> background = new LinkedHashMap<>();
    private Optional<ProcessGroup> last = Optional.empty();

    public RunCommands(ScenarioLabHolder holder, Path featureFolder) {
        this.holder = holder;
        this.featureFolder = featureFolder;
    }

    public static RunCommands as(Actor actor) {
        return actor.abilityTo(RunCommands.class);
    }

    /** Runs a script to its end; it is killed, and fails the step, if that takes too long. */
    public void run(String script, Duration limit) {
        try (var command = launch(script)) {
            last = Optional.of(command);
            if (command.await(limit).isEmpty()) {
                throw new AssertionError(
                        "the command was killed after %d s".formatted(limit.toSeconds()));
            }
        }
    }

    /** The latest finished command. */
    public ProcessGroup last() {
        return last.orElseThrow(() -> new IllegalStateException("no command has been run"));
    }

    /** Starts a script in the background. */
    public void start(String name, String script) {
        if (background.containsKey(name) && named(name).await(Duration.ZERO).isEmpty()) {
            throw new IllegalStateException(
                    "%s is running already: use another name".formatted(name));
        }
        if (background.size() >= MAX_PROCESSES) {
            throw new IllegalStateException(
                    "a scenario has at most %d processes".formatted(MAX_PROCESSES));
        }
        scripts.put(name, script);
        background.put(name, launch(script));
    }

    /** Kills the process, and starts its script again. */
    public void restart(String name) {
        named(name).close();
        start(name, Objects.requireNonNull(scripts.get(name)));
    }

    public ProcessGroup named(String name) {
        var process = background.get(name);
        if (process == null) {
            throw new IllegalStateException(
                    "no process %s was started; there are %s".formatted(name, background.keySet()));
        }
        return process;
    }

    /** The output of all commands, by file name. */
    public Map<String, String> outputs() {
        var outputs = new LinkedHashMap<String, String>();
        last.ifPresent(it -> outputs.put("command.txt", it.output()));
        background.forEach((name, it) -> outputs.put("process-" + name + ".txt", it.output()));
        return outputs;
    }

    private ProcessGroup launch(String script) {
        holder.lab().preventReuse(); // it may change anything
        var session = RunSettings.current().session();
        var environment = ProcessGroup.withoutClusterVariables(session.environment());
        UserLocale.restore(environment);
        environment.putAll(holder.lab().variables());
        environment.put("FEATURE_DIR", featureFolder.toString());
        // Last, so that a real etcdctl is preferred.
        ProgramLocator.launchers()
                .ifPresent(it -> environment.merge("PATH", it.toString(), (a, b) -> a + ":" + b));
        return ProcessGroup.start(
                ShellCommand.of("sh", "-c", script).with(environment).in(session.folder()));
    }

    @Override
    public void tearDown() {
        background.values().forEach(ProcessGroup::close);
    }

    @Override
    public String toString() {
        return "run commands";
    }
}
