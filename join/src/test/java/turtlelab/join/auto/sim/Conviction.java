package turtlelab.join.auto.sim;

/**
 * Thrown when a simulation violates an invariant; the message says which, and when.
 */
final class Conviction extends RuntimeException {
    private static final long serialVersionUID = 1;

    Conviction(String message) {
        super(message);
    }
}
