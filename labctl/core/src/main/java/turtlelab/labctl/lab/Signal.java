package turtlelab.labctl.lab;

/** The POSIX signals that labctl sends to a daemon. */
public enum Signal {
    /** Shut down gracefully. */
    TERM,
    /** Terminate immediately. */
    KILL,
    /** Suspend. */
    STOP,
    /** Resume after {@link #STOP}. */
    CONT,
}
