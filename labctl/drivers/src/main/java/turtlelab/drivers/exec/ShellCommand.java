package turtlelab.drivers.exec;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import turtlelab.common.host.UserShell;

/**
 * A command to run: its program and arguments, additional environment variables, and working
 * directory ({@code null} for labctl's own).
 */
public record ShellCommand(
        List<String> args,
        Map<String, String> environment,
        @Nullable Path folder) {

    public ShellCommand {
        if (args.isEmpty()) {
            throw new IllegalArgumentException("a command must not be empty");
        }
        args = List.copyOf(args);
        environment = Map.copyOf(environment);
    }

    public static ShellCommand of(String... args) {
        return new ShellCommand(List.of(args), Map.of(), null);
    }

    public static ShellCommand of(List<String> args) {
        return new ShellCommand(args, Map.of(), null);
    }

    /** The same command with these variables added to its environment. */
    public ShellCommand with(Map<String, String> variables) {
        return new ShellCommand(args, variables, folder);
    }

    /** The same command, started in this folder. */
    public ShellCommand in(Path start) {
        return new ShellCommand(args, environment, start);
    }

    /** The environment as {@code NAME=VALUE} lines, sorted by name. */
    public String environmentLines() {
        return new TreeMap<>(environment)
                .entrySet().stream().map(it -> it + "\n").collect(Collectors.joining());
    }

    /** The command line, quoted for a POSIX shell. {@link UserShell} spells one for the user. */
    public String commandLine() {
        return UserShell.SH.join(args);
    }
}
