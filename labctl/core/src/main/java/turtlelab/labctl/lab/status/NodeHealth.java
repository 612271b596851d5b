package turtlelab.labctl.lab.status;

import java.util.Locale;

/** The health of a node, as observed from outside. */
public enum NodeHealth {
    /** Serves linearizable reads. */
    HEALTHY,
    /** Responds, but cannot serve: no leader, no quorum, or an alarm. */
    UNHEALTHY,
    /** Its data differs from the others'; it serves no requests until it is replaced. */
    CORRUPT,
    /** It was removed from the cluster's membership. */
    REMOVED,
    /** Its daemon runs but does not respond. */
    UNREACHABLE,
    /** Its daemon is suspended by SIGSTOP. */
    PAUSED,
    /** It has no daemon: never started, stopped, killed or died. */
    STOPPED,
    /** It has not been fully provisioned. */
    UNPROVISIONED,
    /** It was added as a member, has never run, and is not a node of the lab. */
    UNSTARTED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
