package turtlelab.drivers.exec;

/** Thrown when a command fails. The message has the quoted command line and its output. */
public final class CommandFailedException extends LabException {

    private static final long serialVersionUID = 1;

    public CommandFailedException(ShellCommand command, ShellOutput output) {
        super(
                Kind.UNAVAILABLE,
                "command failed with exit code %d: %s%n%s"
                        .formatted(output.exitCode(), command.commandLine(), (output.out() + output.err()).strip()));
    }

    public CommandFailedException(ShellCommand command, String why) {
        super(Kind.UNAVAILABLE, "command failed: %s: %s".formatted(command.commandLine(), why));
    }
}
