package turtlelab.node.differential;

import java.net.InetSocketAddress;

/** A new single-member cluster with the IDs derived from {@code http://localhost:2380}. */
public interface OracleServer extends AutoCloseable {
    InetSocketAddress address();

    default String url() {
        return "http://" + address().getHostString() + ":" + address().getPort();
    }
}
