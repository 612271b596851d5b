package turtlelab.node.stress.search;

import java.io.IOException;

/** A request of either API, as the clients of a burst send it. */
sealed interface ApiCall permits V2Call, V3Call {
    String httpMethod();

    String httpTarget();

    byte[] httpBody() throws IOException;

    /** Whether the call waits for what other clients do, so that only its own client is sure to end it. */
    boolean mayStayOpen();

    /** Whether the node confirms a call that stays open. */
    boolean isConfirmed();

    /** Whether a client can send the request many times on one stream. */
    boolean isRepeatable();

    /** The number of such requests that a node handles within seconds. */
    long maxRequests();
}
