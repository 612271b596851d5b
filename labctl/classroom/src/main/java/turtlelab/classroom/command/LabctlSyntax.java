package turtlelab.classroom.command;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** A service that reads labctl's command lines. The command line provides it, since only it knows the commands. */
public interface LabctlSyntax {
    /**
     * Parses a command line as a run would, and runs nothing.
     *
     * @throws CommandSyntaxException if it is wrong
     */
    ParsedCommand parse(List<String> args);

    /** Every command with the long names of its flags. */
    Map<String, List<String>> listCommands();

    static LabctlSyntax load() {
        return ServiceLoader.load(LabctlSyntax.class).findFirst().orElseThrow();
    }
}
