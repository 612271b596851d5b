package turtlelab.etcdctl.client;

import turtlelab.common.client.ClientCredentials;

/** A factory for commands that need several clients at once; the caller closes each. */
public interface GrpcClusterFactory {

    /** Creates a client with the command timeout on each call. */
    GrpcCluster withTimeout();

    /** Creates a client without a call timeout. */
    GrpcCluster withoutTimeout();

    /** The clients' credentials. */
    default ClientCredentials credentials() {
        return ClientCredentials.NONE;
    }
}
