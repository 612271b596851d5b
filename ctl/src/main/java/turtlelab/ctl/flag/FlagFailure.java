package turtlelab.ctl.flag;

/**
 * Thrown for an invalid flag or value, with Go's message.
 */
public final class FlagFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    public FlagFailure(String message) {
        super(message);
    }
}
