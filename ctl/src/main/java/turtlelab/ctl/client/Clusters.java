package turtlelab.ctl.client;

/**
 * A factory for commands that need several clients at once; the caller closes each.
 */
public interface Clusters {

    /**
 * Creates a client with the command timeout on each call.
 */
    GrpcCluster limited();

    /**
 * Creates a client without a call timeout.
 */
    GrpcCluster patient();

    /**
 * The clients' credentials.
 */
    default Access access() {
        return Access.OPEN;
    }
}
