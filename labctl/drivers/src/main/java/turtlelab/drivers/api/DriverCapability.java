package turtlelab.drivers.api;

/** A fault injection mechanism that a driver may support for a node. */
public enum DriverCapability {
    /** SIGKILL its daemon. */
    KILL,
    /** SIGSTOP and SIGCONT its daemon. */
    PAUSE,
    /** Drop its packets by nftables: see {@link Driver#firewall}. */
    FIREWALL,
    /** Listen on its address: see {@link Driver#socket}. */
    RELAY,
    /** Delay its packets with tc and netem, on its own machine. */
    NETEM,
}
