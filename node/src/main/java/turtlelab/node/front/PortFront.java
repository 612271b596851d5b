package turtlelab.node.front;

import io.javalin.config.JavalinConfig;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.node.base.Closer;
import turtlelab.node.front.http.HttpServer;

/**
 * A multiplexer that serves several protocols on the listening sockets of one port, like etcd's cmux. Each connection is sniffed once and handed to the matching {@link Door}; other HTTP/1 goes to Javalin. Each server owns the raw socket: nothing is proxied or copied. <p>The routes' servers must be ready before the multiplexer opens, and close after it.
 */
public final class PortFront implements AutoCloseable {
    private final List<InetSocketAddress> addresses;

    private final Closer opened;

    private PortFront(List<InetSocketAddress> addresses, Closer opened) {

        this.addresses = addresses;
        this.opened = opened;
    }

    /**
     * Binds all addresses, then starts to serve.
     *
     * @param doors the protocols beside HTTP/1, asked in order
     * @param http adds the HTTP routes
     * @throws java.net.BindException in etcd's words, when an address cannot be had
     */
    public static PortFront open(Port port, List<Door> doors, Consumer<JavalinConfig> http)
            throws Exception {
        try (var opening = new Closer()) {
            var server = opening.add(HttpServer.start(port.name(), http));
            var all = new ArrayList<>(doors);
            all.add(new Door(new HttpHead(port.limits().bytes()), server::take));
            var handshakes = opening.add(new Handshakes(port, all));
            var sockets = new HashMap<ServerSocketChannel, List<Door>>();
            var addresses = new ArrayList<InetSocketAddress>();
            for (var address : port.addresses().all()) {
                var socket =
                        address instanceof UnixDomainSocketAddress file
                                ? opening.add(SocketFile.open(file)).socket()
                                : opening.add(ListeningSocket.open((InetSocketAddress) address));
                sockets.put(socket, handshakes.doorsAt(address));
                if (socket.getLocalAddress() instanceof InetSocketAddress bound) {
                    addresses.add(bound);
                }
            }
            opening.add(Sniffer.start(port, sockets));
            return new PortFront(List.copyOf(addresses), opening.keep());
        }
    }

    /**
 * The bound TCP addresses, in the configured order.
 */
    public List<InetSocketAddress> addresses() {
        return addresses;
    }

    @Override
    public void close() throws Exception {
        opened.close();
    }
}
