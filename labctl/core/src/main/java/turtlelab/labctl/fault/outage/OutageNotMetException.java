package turtlelab.labctl.fault.outage;

import turtlelab.drivers.exec.LabException;

/** An exception for an outage that cannot happen to its client, with the reason. */
public final class OutageNotMetException extends LabException {
    private static final long serialVersionUID = 1;

    OutageNotMetException(String message) {
        super(LabException.Kind.REFUSED, message);
    }
}
