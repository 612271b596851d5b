package turtlelab.node.listener;

import java.io.IOException;
import turtlelab.node.tls.AcceptedConnection;

/** One of the servers behind a port. Called by any thread; must not block. */
@FunctionalInterface
public interface ConnectionReceiver {
    /**
     * Takes ownership of a connection.
     *
     * @throws IOException if the server cannot accept it; the caller then closes it
     */
    void accept(AcceptedConnection connection) throws IOException;
}
