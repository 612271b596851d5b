package turtlelab.classroom.command;

/** Thrown for a command that a lesson may not run; the message names the fix. */
public class RefusedLineException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public RefusedLineException(String message) {
        super(message);
    }

    public RefusedLineException(String message, Throwable cause) {
        super(message, cause);
    }

    static RefusedLineException beyondTheLab(String word) {
        return new RefusedLineException("'%s' may reach beyond the lab and is not allowed: remove it".formatted(word));
    }
}
