package turtlelab.node.tls;

import java.net.InetAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * An accepted connection that is being handed to its next handler.
 *
 * @param socket connected, in non-blocking mode
 * @param prefix bytes already read and decrypted, to be handled first
 * @param tls the TLS layer for all further I/O
 */
public record AcceptedConnection(SocketChannel socket, ByteBuffer prefix, Optional<TlsConnection> tls) {
    /** A connection without TLS. */
    public AcceptedConnection(SocketChannel socket, ByteBuffer prefix) {
        this(socket, prefix, Optional.empty());
    }

    /** Whether it is TCP; also valid after close. */
    boolean isTcp() {
        return socket.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY);
    }

    /** The client's address; loopback for a Unix socket. */
    public InetAddress remoteAddress() {
        return isTcp() ? socket.socket().getInetAddress() : InetAddress.getLoopbackAddress();
    }

    /** The listener's name for the log: {@code port 2379}, or {@code socket}. */
    public String listenerName() {
        return isTcp() ? "port " + socket.socket().getLocalPort() : "socket";
    }
}
