package turtlelab.labctl.fault.relay;

import java.nio.ByteBuffer;
import java.util.Optional;

/** An observer of a relayed connection, which can change, silence or end it. Both directions call it concurrently. */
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

    /** Sees bytes just before their delivery, and returns those to deliver. An empty result resets the connection. */
    default Optional<ByteBuffer> admit(Side sender, ByteBuffer bytes) {
        return Optional.of(bytes);
    }

    /** Takes the end of the connection, perhaps more than once. */
    default void close(Side closer) {}
}
