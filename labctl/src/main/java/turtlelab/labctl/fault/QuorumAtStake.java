package turtlelab.labctl.fault;

import turtlelab.drivers.exec.LabFailure;

/**
 * An exception for a fault that was refused because it would leave no quorum.
 */
public final class QuorumAtStake extends LabFailure {
    private static final long serialVersionUID = 1;

    private final String warning;

    QuorumAtStake(String warning) {
        super(LabFailure.Kind.REFUSED, warning + " Pass --force to inject it anyway.");
        this.warning = warning;
    }

    /** What would happen, in a sentence. */
    public String warning() {
        return warning;
    }
}
