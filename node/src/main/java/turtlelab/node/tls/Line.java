package turtlelab.node.tls;

import java.net.InetAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * A connection on its way from one owner to the next.
 *
 * @param socket connected, in non-blocking mode
 * @param prefix what was already read, and decrypted; to be handled first
 * @param tunnel through which all else has to go
 */
public record Line(SocketChannel socket, ByteBuffer prefix, Optional<Tunnel> tunnel) {
    /** A plain one. */
    public Line(SocketChannel socket, ByteBuffer prefix) {
        this(socket, prefix, Optional.empty());
    }

    /** Whether it came by TCP, also once it is closed. */
    boolean isTcp() {
        return socket.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY);
    }

    /** From where it comes; who has a Unix socket is on this machine. */
    public InetAddress caller() {
        return isTcp() ? socket.socket().getInetAddress() : InetAddress.getLoopbackAddress();
    }

    /** Where it has come to, for the log: {@code port 2379}, or {@code socket}. */
    public String entrance() {
        return isTcp() ? "port " + socket.socket().getLocalPort() : "socket";
    }
}
