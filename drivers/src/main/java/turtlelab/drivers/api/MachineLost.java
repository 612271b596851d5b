package turtlelab.drivers.api;

import turtlelab.drivers.exec.LabFailure;

/**
 * Thrown when a node's machine is unreachable, so the state of its daemon is unknown.
 */
public final class MachineLost extends LabFailure {

    private static final long serialVersionUID = 1;

    /**
 * Creates the exception.
 * @param message what was attempted, and the fix
 */
    public MachineLost(String message) {
        super(Kind.UNAVAILABLE, message);
    }
}
