package turtlelab.labctl.fault.outage;

import turtlelab.drivers.exec.LabException;

/** An exception for an outage that cannot happen to its client, with the reason. */
public final class OutageNotMetException extends LabException {
    private static final long serialVersionUID = 1;

    private final String reason;

    OutageNotMetException(String outage, String reason, String fix) {
        super(LabException.Kind.REFUSED, "`%s` cannot happen, since %s: %s".formatted(outage, reason, fix));
        this.reason = reason;
    }

    /** The reason as a clause, without the advice. */
    public String reason() {
        return reason;
    }
}
