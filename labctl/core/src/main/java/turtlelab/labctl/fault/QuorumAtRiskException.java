package turtlelab.labctl.fault;

import turtlelab.drivers.exec.LabException;

/** An exception for a fault that was refused because it would leave no quorum. */
public final class QuorumAtRiskException extends LabException {
    private static final long serialVersionUID = 1;

    private final String warning;

    QuorumAtRiskException(String warning) {
        super(LabException.Kind.REFUSED, warning + " Pass --force to inject it anyway.");
        this.warning = warning;
    }

    /** What would happen, in a sentence. */
    public String warning() {
        return warning;
    }
}
