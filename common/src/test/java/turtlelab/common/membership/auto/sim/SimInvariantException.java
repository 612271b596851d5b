package turtlelab.common.membership.auto.sim;

/** Thrown when a simulation violates an invariant; the message says which, and when. */
final class SimInvariantException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SimInvariantException(String message) {
        super(message);
    }
}
