package turtlelab.node.base;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A port of 127.0.0.1 that refuses connections, and that no other test can get. It is the client's end of an open
 * connection.
 */
public final class RefusingPort implements AutoCloseable {
    private final ServerSocket server;
    private final Socket client;

    public RefusingPort() throws IOException {
        var host = InetAddress.ofLiteral("127.0.0.1");
        server = new ServerSocket(0, 1, host);
        client = new Socket(host, server.getLocalPort(), host, 0);
    }

    public String url() {
        return "http://127.0.0.1:" + client.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        client.close();
        server.close();
    }
}
