package turtlelab.labctl.fault.relay;

import java.nio.ByteBuffer;

/** An observer of one relayed connection, which can also silence or end it. Both directions call it concurrently. */
public interface ConnectionTap {
    ConnectionTap NONE = new ConnectionTap() {};

    /** Who sends bytes, or ends a connection. */
    enum Side {
        CLIENT,
        NODE,
        RELAY
    }

    /** Whether the connection is cut, whatever the faults of its link. */
    default boolean isSilent() {
        return false;
    }

    /**
     * Sees bytes just before their delivery, and leaves them as they are. False drops them and resets the connection.
     */
    default boolean admit(Side sender, ByteBuffer bytes) {
        return true;
    }

    /** Takes the end of the connection, perhaps more than once. */
    default void close(Side closer) {}
}
