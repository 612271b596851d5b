package turtlelab.labctl.check;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.UserLocale;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProgramSearch;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.provider.ClientVariables;

/**
 * The command of {@code labctl check --run}, which {@code sh} runs. It has the user's input, and its output goes to
 * stderr, since stdout is for the report.
 *
 * @param limit how long it may run
 */
public record UserCommand(String text, Duration limit, Map<String, String> variables, CliSession session) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

    /** The variable in which the text travels, since a command line of Windows would lose its quotes. */
    private static final String SCRIPT = "LAB_SCRIPT";

    /** A command with the variables that connect etcdctl and labctl to this cluster. */
    public static UserCommand of(String text, Duration limit, CheckTarget target, CliSession session) {
        var variables = new HashMap<>(session.environment());
        UserLocale.restore(variables);
        variables.put(
                ClientVariables.ENDPOINTS,
                target.urls().values().stream().map(URI::toString).collect(Collectors.joining(",")));
        target.lab().map(ClientVariables::of).ifPresent(variables::putAll);
        // The launchers come last, so that a real etcdctl is preferred.
        var path = ProgramSearch.readPath(variables)
                + ProgramLocator.launchers().map(it -> File.pathSeparator + it).orElse("");
        variables.keySet().removeIf(it -> HostSystem.isWindows() && it.equalsIgnoreCase("PATH"));
        variables.put("PATH", path);
        variables.put(SCRIPT, "unset IFS; set +f; " + text);
        return new UserCommand(text, limit, variables, session);
    }

    /**
     * Runs the command, and returns how it has failed; empty if it has succeeded. An interrupt ends it.
     *
     * @param onPoll called many times a second
     */
    String run(Optional<LiveLab> lab, Clock time, Runnable onPoll) throws InterruptedException {
        Process process;
        try {
            process = prepare().start();
        } catch (IOException e) {
            return "could not be started: " + e.getMessage();
        }
        try {
            for (var end = Deadline.in(limit, time); !process.waitFor(POLL_INTERVAL); onPoll.run()) {
                copyOutput(process);
                if (end.isOver()) {
                    return "was ended after %d s (--for)".formatted(limit.toSeconds());
                }
            }
            copyOutput(process);
            return process.exitValue() == 0 ? "" : "exited with " + process.exitValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            end(process, lab);
        }
    }

    private ProcessBuilder prepare() throws IOException {
        var sh = ProgramSearch.of(variables).requireSh().toString();
        var builder = new ProcessBuilder(sh, "-c", "IFS=; set -f; eval $" + SCRIPT)
                .directory(session.folder().toFile())
                .redirectInput(
                        session.streams().areInheritable() ? ProcessBuilder.Redirect.INHERIT : HostSystem.emptyInput())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(variables);
        return builder;
    }

    /** Never blocks, since a program that the command has left running may keep the pipe open. */
    private void copyOutput(Process process) throws IOException {
        var in = process.getInputStream();
        session.streams().err().writeBytes(in.readNBytes(in.available()));
        session.streams().err().flush();
    }

    /** A node that the command is just starting is still among its descendants, and belongs to the lab. */
    private static void end(Process process, Optional<LiveLab> lab) throws InterruptedException {
        if (!process.isAlive()) {
            return;
        }
        var descendants = process.descendants().toList();
        process.destroy();
        var nodes = lab.map(UserCommand::findLocalNodes).orElse(List.of());
        descendants.stream().filter(it -> !nodes.contains(it.pid())).forEach(ProcessHandle::destroy);
        if (!process.waitFor(EXIT_TIMEOUT)) {
            process.destroyForcibly();
        }
    }

    private static List<Long> findLocalNodes(LiveLab lab) {
        return lab.folder().recorded().orElse(lab.spec()).nodes().stream()
                .filter(lab::hasLocalFiles)
                .flatMap(it -> lab.process(it).stream())
                .map(NodeProcess::pid)
                .toList();
    }
}
