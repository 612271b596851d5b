package turtlelab.drivers.machine;

import turtlelab.drivers.exec.LabException;

/** Thrown when systemd reports that the daemon did not start. The message has the diagnosis. */
public final class UnitStartException extends LabException {

    private static final long serialVersionUID = 1;

    UnitStartException(String message) {
        super(Kind.UNAVAILABLE, message);
    }
}
