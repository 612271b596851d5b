package turtlelab.common.membership.join;

import turtlelab.common.quorum.Voters;

/** Whether a cluster has yet to be bootstrapped. */
public enum BootstrapPhase {
    FOUNDING,
    EXISTING;

    /**
     * Decides from the number of listed members. Below a majority they are still registering; at
     * the full size the cluster exists; in between it exists only if a member is active.
     *
     * @param listed entries of the source
     * @param size as the <em>source</em> states it, not the joining node's limit
     * @param anyActive whether some member responds and knows a leader
     */
    public static BootstrapPhase of(int listed, int size, boolean anyActive) {
        if (listed < Voters.quorum(size)) {
            return FOUNDING;
        }
        return listed >= size || anyActive ? EXISTING : FOUNDING;
    }
}
