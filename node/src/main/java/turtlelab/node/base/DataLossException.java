package turtlelab.node.base;

import turtlelab.common.base.ExitMarker;

/** An exception for a member that has lost durable data. Its message names the repair. */
public final class DataLossException extends IllegalStateException {
    /** The repair for any damaged data directory. */
    public static final String REPAIR = "If the cluster has a quorum without this member,"
            + " remove the member, " + ExitMarker.DAMAGED_DATA + " (in a lab: `labctl replace NAME`);"
            + " otherwise restore the cluster from a snapshot";

    private static final long serialVersionUID = 1;

    public DataLossException(String finding) {
        super(finding + ". " + REPAIR);
    }
}
