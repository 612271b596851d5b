package turtlelab.features.process;

import java.io.FileNotFoundException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProgramSearch;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;

/** A script of the user's, with its environment and working directory, and the commands that run it with {@code sh}. */
public record ShellScript(String text, Map<String, String> environment, Path folder) {
    /**
     * A shell that runs the script in its first argument, and outlives a SIGTERM to the group. After SIGUSR1 it also
     * outlives the script, until its stdin is closed: Java closes the pipe of a process that has exited, and a program
     * behind a wrapper script still needs that pipe for its shutdown.
     */
    private static final String SUPERVISOR = """
            trap : TERM; trap 'stopping=1' USR1; stopping=; exec 2>"$2"
            (exec "$0" -c "$1" <"$2" 2>&1); code=$?
            [ -z "$stopping" ] || read -r _ || read -r _
            exit $code""";

    /** With a trap, a shell waits for its current command, and can pass on that command's exit code. */
    private static final String AWAIT_ON_TERM = "trap 'exit $?' TERM; ";

    /** The command for a script that runs to its end. */
    public ShellCommand command() {
        if (!HostSystem.isWindows()) {
            return new ShellCommand(List.of(findSh(), "-c", text), environment, folder);
        }
        // A command line of Windows would lose the script's quotes, so the script travels in a variable.
        var variables = new HashMap<>(environment);
        variables.put("LAB_SCRIPT", "unset IFS; set +f; " + text);
        return new ShellCommand(List.of(findSh(), "-c", "IFS=; set -f; eval $LAB_SCRIPT"), variables, folder);
    }

    /** The command for a script that SIGTERM is to end gracefully. Its stdin must be a pipe. */
    ShellCommand supervisedCommand() {
        var sh = findSh();
        var nullDevice = String.valueOf(HostSystem.emptyInput().file());
        return new ShellCommand(
                List.of(sh, "-c", SUPERVISOR, sh, AWAIT_ON_TERM + text, nullDevice), environment, folder);
    }

    private String findSh() {
        try {
            return ProgramSearch.of(environment).requireSh().toString();
        } catch (FileNotFoundException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
    }
}
