package turtlelab.etcdctl.flag;

/** Thrown for an invalid flag or value, with Go's message. */
public final class GoFlagException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public GoFlagException(String message) {
        super(message);
    }
}
