package turtlelab.classroom.command;

/** Thrown for a command line that its program would reject. Such a line cannot be checked, so it never runs. */
public final class CommandSyntaxException extends RefusedLineException {
    private static final long serialVersionUID = 1;

    public CommandSyntaxException(String message) {
        super(message);
    }
}
