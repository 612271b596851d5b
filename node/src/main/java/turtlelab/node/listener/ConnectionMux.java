package turtlelab.node.listener;

import io.javalin.config.JavalinConfig;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.node.base.Closer;
import turtlelab.node.listener.http.JavalinServer;

/**
 * A multiplexer that serves several protocols on the listening sockets of one port, like etcd's
 * cmux. Each connection is sniffed once and handed to the matching {@link ProtocolRoute}; other
 * HTTP/1 goes to Javalin. Each server owns the raw socket: nothing is proxied or copied.
 *
 * <p>The routes' servers must be ready before the multiplexer opens, and close after it.
 */
public final class ConnectionMux implements AutoCloseable {
    private final List<InetSocketAddress> addresses;

    private final Closer opened;

    private ConnectionMux(List<InetSocketAddress> addresses, Closer opened) {

        this.addresses = addresses;
        this.opened = opened;
    }

    /**
     * Binds all addresses, then starts to serve.
     *
     * @param routes the protocols beside HTTP/1, asked in order
     * @param http adds the HTTP routes
     * @throws java.net.BindException in etcd's words, when an address cannot be had
     */
    public static ConnectionMux open(PortConfig port, List<ProtocolRoute> routes, Consumer<JavalinConfig> http)
            throws Exception {
        try (var opening = new Closer()) {
            var server = opening.add(JavalinServer.start(port.name(), port.threads(), http));
            var all = new ArrayList<>(routes);
            all.add(new ProtocolRoute(new Http1Matcher(port.limits().bytes()), server::accept));
            var tlsAcceptor = opening.add(new TlsAcceptor(port, all));
            var sockets = new HashMap<ServerSocketChannel, List<ProtocolRoute>>();
            var addresses = new ArrayList<InetSocketAddress>();
            for (var address : port.addresses().all()) {
                var socket = address instanceof UnixDomainSocketAddress file
                        ? opening.add(UnixSocketListener.open(file)).socket()
                        : opening.add(ListeningSocket.open((InetSocketAddress) address));
                sockets.put(socket, tlsAcceptor.routesAt(address));
                if (socket.getLocalAddress() instanceof InetSocketAddress bound) {
                    addresses.add(bound);
                }
            }
            opening.add(ProtocolSniffer.start(port, sockets));
            return new ConnectionMux(List.copyOf(addresses), opening.keep());
        }
    }

    /** The bound TCP addresses, in the configured order. */
    public List<InetSocketAddress> addresses() {
        return addresses;
    }

    @Override
    public void close() throws Exception {
        opened.close();
    }
}
