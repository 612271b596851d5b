package turtlelab.node.consensus.wire;

/** An exception for bytes that are not a valid peer message. The sender is disconnected. */
public final class MalformedMessageException extends Exception {
    private static final long serialVersionUID = 1;

    public MalformedMessageException(String reason) {
        super(reason);
    }
}
