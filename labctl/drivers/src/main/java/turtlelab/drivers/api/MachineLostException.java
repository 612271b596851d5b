package turtlelab.drivers.api;

import turtlelab.drivers.exec.LabException;

/** Thrown when a node's machine is unreachable, so the state of its daemon is unknown. */
public final class MachineLostException extends LabException {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param message what was attempted, and the fix
     */
    public MachineLostException(String message) {
        super(Kind.UNAVAILABLE, message);
    }
}
