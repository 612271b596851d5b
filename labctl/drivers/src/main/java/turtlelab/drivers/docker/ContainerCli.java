package turtlelab.drivers.docker;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.host.ProgramSearch;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/**
 * A wrapper for the {@code docker} or {@code podman} command, which take the same arguments.
 *
 * @param program the executable, named by {@code LAB_CONTAINERS} or found on the {@code PATH}
 */
record ContainerCli(String program) {

    private static final String PROGRAM_VARIABLE = "LAB_CONTAINERS";
    private static final List<String> KNOWN = List.of("docker", "podman");
    private static final List<String> PROBE_ARGS = List.of("ps", "--quiet");
    private static final Shell SHELL = new LocalShell(Duration.ofMinutes(1));

    /**
     * Finds the configured or installed program, if any. If both are installed, picks the first
     * that responds: docker's client is often present without its daemon.
     */
    static Optional<ContainerCli> of(Map<String, String> environment) {
        var configured = environment.get(PROGRAM_VARIABLE);
        var installed = (configured == null ? KNOWN : List.of(configured))
                .stream().flatMap(name -> find(name, environment).stream()).toList();
        return installed.stream()
                .filter(it -> installed.size() == 1
                        || SHELL.run(it.command(PROBE_ARGS)).succeeded())
                .findFirst()
                .or(() -> installed.stream().findFirst());
    }

    private static Optional<ContainerCli> find(String name, Map<String, String> environment) {
        return ProgramSearch.of(environment).find(name).map(file -> new ContainerCli(file.toString()));
    }

    /** Returns an error message with the fix if neither program is installed. */
    static Optional<String> unmetRequirement(Map<String, String> environment) {
        return of(environment).isPresent()
                ? Optional.empty()
                : Optional.of("neither `docker` nor `podman` is on the PATH (or "
                        + PROGRAM_VARIABLE
                        + " names another): install one, or use --driver local");
    }

    /**
     * Finds the program or fails.
     *
     * @throws LabException if there is none
     */
    static ContainerCli require(Map<String, String> environment) {
        return of(environment)
                .orElseThrow(() -> LabException.invalid(
                        "driver docker: " + unmetRequirement(environment).orElse("")));
    }

    /**
     * Finds the program that created a lab's containers, even if it has moved; the other one would
     * not see them.
     *
     * @throws MachineLostException if it is no longer installed
     */
    static ContainerCli locate(String program, Map<String, String> environment) {
        var file = Path.of(program);
        if (Files.isExecutable(file)) {
            return new ContainerCli(program);
        }
        var found = find(String.valueOf(file.getFileName()), environment);
        if (found.isEmpty()) {
            throw new MachineLostException(program
                    + " created this lab's containers but is missing: install it again, since only it can remove them");
        }
        return found.get();
    }

    /** Builds a command with these arguments. */
    ShellCommand command(List<String> args) {
        var all = new ArrayList<>(List.of(program));
        all.addAll(args);
        return ShellCommand.of(all);
    }

    /** Runs the program without checking its exit code. */
    ShellOutput run(String... args) {
        return SHELL.run(command(List.of(args)));
    }

    /**
     * Runs the program.
     *
     * @return its stdout
     * @throws CommandFailedException if it fails
     */
    String expect(List<String> args, String... more) {
        var all = new ArrayList<>(args);
        all.addAll(List.of(more));
        return SHELL.expect(command(all)).strip();
    }

    /**
     * Runs a query that fails only if the runtime is unreachable.
     *
     * @return its stdout
     * @throws MachineLostException if it fails
     */
    String query(List<String> args) {
        var output = SHELL.run(command(args));
        if (!output.succeeded()) {
            throw new MachineLostException("%s cannot list containers: start it and try again. Its output: %s"
                    .formatted(program, output.err().strip()));
        }
        return output.out().strip();
    }

    /**
     * Inspects a container, image or network; empty if it does not exist.
     *
     * @throws MachineLostException if the runtime is unreachable
     */
    Optional<String> inspect(String kind, String name, String format) {
        var output = run(kind, "inspect", "--format", format, name);
        if (output.succeeded()) {
            return Optional.of(output.out().strip());
        }
        query(PROBE_ARGS);
        return Optional.empty();
    }
}
