package turtlelab.common.membership.join;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * A holder of the ports of stopped servers, so that they refuse connections and the system assigns them to no other
 * test. Each port becomes the local end of a connection, because BSD systems ignore calls to a port that is only bound.
 */
final class ClosedPorts implements Closeable {
    private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

    private final List<Closeable> sockets = new ArrayList<>();

    void hold(int port) {
        try {
            var holder = new Socket();
            sockets.add(holder);
            holder.setReuseAddress(true);
            holder.bind(new InetSocketAddress(HOST, port));
            var otherEnd = new ServerSocket(0, 1, HOST);
            sockets.add(otherEnd);
            holder.connect(otherEnd.getLocalSocketAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        for (var socket : sockets) {
            socket.close();
        }
    }
}
