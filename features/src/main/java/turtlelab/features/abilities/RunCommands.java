package turtlelab.features.abilities;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.base.UserLocale;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProcessSearch;
import turtlelab.common.host.ProgramSearch;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.process.ProcessGroup;
import turtlelab.features.process.ShellScript;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.timeline.TimelineEvent;
import turtlelab.labctl.timeline.TimelineText;

/** The Screenplay ability to run shell commands that are connected to the scenario's lab. */
public final class RunCommands implements Ability {
    /** Marks all descendants of one step's command. The lab's daemons inherit no variable with this prefix. */
    private static final String MARKER = "LAB_COMMAND_ID";
    /** Lets helpers end that only wait for their parent. */
    private static final Duration SURVIVOR_GRACE = TestTimeouts.ofSeconds(2);

    private static final int MAX_TIMELINE_LINES = 50;

    private final ScenarioLabHolder holder;
    private final Path featureFolder;
    /** The value of the marker by the location of its step. */
    private final Map<String, String> markers = new LinkedHashMap<>();

    private Optional<ProcessGroup> last = Optional.empty();
    private Optional<Path> scenarioFolder = Optional.empty();

    public RunCommands(ScenarioLabHolder holder, Path featureFolder) {
        this.holder = holder;
        this.featureFolder = featureFolder;
    }

    public static RunCommands as(Actor actor) {
        return actor.abilityTo(RunCommands.class);
    }

    /** Runs a script, and returns its exit code; empty if it was killed at the limit. */
    public OptionalInt run(String script, Duration limit) {
        try (var command = ProcessGroup.start(prepare(script, Map.of()).command())) {
            last = Optional.of(command);
            return command.await(limit);
        }
    }

    /** Runs a script that no step examines, on these endpoints, and fails unless it succeeds in time. */
    public void requireSuccess(String script, String endpoints, Duration limit) {
        var shell = prepare(script, Map.of(ClientVariables.ENDPOINTS, endpoints));
        try (var command = ProcessGroup.start(shell.command())) {
            var code = command.await(limit);
            if (code.orElse(-1) != 0) {
                var outcome = code.isPresent() ? "exited with " + code.getAsInt() : "was killed at its deadline";
                throw command.outputView()
                        .failure("during the outage, the command \"%s\" %s".formatted(script, outcome));
            }
            holder.timeline().add(TimelineEvent.Kind.EXITED, "(command)", script + " has succeeded");
        }
    }

    /** Adds the end of the latest command's output to the timeline, and what the command did to the lab. */
    public void recordLast() {
        var lines = last().output().lines().toList();
        for (var line : lines.subList(Math.max(0, lines.size() - MAX_TIMELINE_LINES), lines.size())) {
            holder.timeline().add(TimelineEvent.Kind.OUTPUT, "(command)", TimelineText.shorten(line));
        }
        last().await(Duration.ZERO)
                .ifPresent(it -> holder.timeline().add(TimelineEvent.Kind.EXITED, "(command)", "exited with " + it));
        holder.lab().updateTimeline();
    }

    /** The latest finished command. */
    public ProcessGroup last() {
        return last.orElseThrow(() -> new IllegalStateException("no command has been run"));
    }

    public Optional<String> lastOutput() {
        return last.map(ProcessGroup::output);
    }

    /** This script with the scenario's variables, and with these. */
    public ShellScript prepare(String script, Map<String, String> variables) {
        holder.lab().preventReuse(); // it may change anything
        var session = RunSettings.current().session();
        var environment = ProcessGroup.withoutClusterVariables(session.environment());
        UserLocale.restore(environment);
        environment.putAll(holder.lab().variables());
        environment.putAll(variables);
        environment.put("FEATURE_DIR", featureFolder.toString());
        environment.put("SCENARIO_DIR", provideFolder().toString());
        environment.put(
                MARKER,
                markers.computeIfAbsent(
                        holder.warnings().location(), _ -> UUID.randomUUID().toString()));
        environment.putIfAbsent("PYTHONUNBUFFERED", "1"); // else steps would miss its output
        // Last, so that a real etcdctl is preferred.
        var path = ProgramSearch.readPath(environment)
                + ProgramLocator.launchers().map(it -> File.pathSeparator + it).orElse("");
        environment.keySet().removeIf(it -> HostSystem.isWindows() && it.equalsIgnoreCase("PATH"));
        environment.put("PATH", path);
        return new ShellScript(script, environment, session.folder());
    }

    private Path provideFolder() {
        try {
            if (scenarioFolder.isEmpty()) {
                scenarioFolder = Optional.of(Files.createTempDirectory("labctl-scenario"));
            }
            return scenarioFolder.orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Warns of the programs that have left their command's process group, and still run. */
    public void reportSurvivors() {
        var grace = Deadline.in(SURVIVOR_GRACE, Clock.SYSTEM);
        markers.forEach((location, marker) -> {
            if (Waits.until(
                    grace.left(),
                    () -> ProcessSearch.withVariable(MARKER, marker).isEmpty())) {
                return;
            }
            var survivors = ProcessSearch.withVariable(MARKER, marker);
            for (var survivor : survivors) {
                if (survivor.parent().filter(survivors::contains).isEmpty()) {
                    var command =
                            TimelineText.shorten(survivor.info().commandLine().orElse("a program"));
                    var problem = "`%s` (PID %d) has survived the scenario".formatted(command, survivor.pid());
                    holder.warnings().add(location, problem + ": run it in the foreground, or stop it on SIGTERM");
                }
            }
        });
    }

    /** Deletes the scenario's folder. A survivor or a file of another user may prevent that. */
    public void deleteFolder() {
        try {
            scenarioFolder.ifPresent(FileTree::remove);
        } catch (UncheckedIOException | LabException e) {
            holder.warnings()
                    .add("SCENARIO_DIR cannot be deleted (%s): remove %s yourself"
                            .formatted(e.getMessage(), scenarioFolder.orElseThrow()));
        }
    }

    @Override
    public String toString() {
        return "run commands";
    }
}
