package turtlelab.node.replica.wire;

/**
 * Thrown when a log entry is not a command in a known format.
 */
public final class MalformedCommand extends Exception {
    private static final long serialVersionUID = 1;

    MalformedCommand(String what) {
        super(what);
    }
}
