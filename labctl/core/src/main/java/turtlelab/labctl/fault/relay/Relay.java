package turtlelab.labctl.fault.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** A TCP proxy that listens on a node's port and forwards every connection to its real address. */
public final class Relay implements AutoCloseable {

    private static final int MAX_CONNECTIONS = 512;

    private final ServerSocketChannel listener;
    private final InetSocketAddress upstream;
    private final Function<InetSocketAddress, RelayLink> links;
    private final LinkFaultTable faultTable;
    private final MessageHoldQueue holdQueue;
    private final Runnable onData;
    private final Supplier<ConnectionTap> taps;
    private final Set<RelayConnection> connections = ConcurrentHashMap.newKeySet();

    /**
     * Starts accepting connections.
     *
     * @param listener a bound socket
     * @param links maps a client's address to the link of its connection
     */
    public Relay(
            ServerSocketChannel listener,
            InetSocketAddress upstream,
            Function<InetSocketAddress, RelayLink> links,
            LinkFaultTable faultTable,
            MessageHoldQueue holdQueue) {
        this(listener, upstream, links, faultTable, holdQueue, () -> {}, () -> ConnectionTap.NONE);
    }

    /** The same with a hook that runs when a connection brings its first bytes, and a tap for each connection. */
    public Relay(
            ServerSocketChannel listener,
            InetSocketAddress upstream,
            Function<InetSocketAddress, RelayLink> links,
            LinkFaultTable faultTable,
            MessageHoldQueue holdQueue,
            Runnable onData,
            Supplier<ConnectionTap> taps) {
        this.taps = taps;
        this.onData = onData;
        this.listener = listener;
        this.upstream = upstream;
        this.links = links;
        this.faultTable = faultTable;
        this.holdQueue = holdQueue;
        Thread.ofPlatform().daemon().name("relay-accept").start(this::acceptAll);
    }

    /** Returns false if the relay has failed or its node is down. */
    public boolean isOpen() {
        return listener.isOpen();
    }

    private void acceptAll() {
        try (listener) {
            while (true) {
                admit(listener.accept());
            }
        } catch (IOException _) { // isOpen reports it
            return;
        }
    }

    private void admit(SocketChannel client) throws IOException {
        if (connections.size() >= MAX_CONNECTIONS) {
            client.close();
            return;
        }
        var address = (InetSocketAddress) client.getRemoteAddress();
        var connection = new RelayConnection(client, () -> links.apply(address), onData, taps.get());
        connections.add(connection);
        Thread.ofPlatform().daemon().name("relay-downstream").start(() -> serve(connection));
    }

    /**
     * Nodes detect a dead peer by a refused connection, so the listener closes once the node is
     * down.
     */
    private void serve(RelayConnection connection) {
        try {
            if (!connection.serve(upstream, faultTable, holdQueue)) {
                listener.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            connections.remove(connection);
        }
    }

    /** Resets the connections that carry one of these links. */
    public void reset(Collection<RelayLink> which) {
        if (!which.isEmpty()) {
            connections.stream()
                    .filter(it -> which.contains(it.link())
                            || which.contains(it.link().reversed()))
                    .forEach(RelayConnection::reset);
        }
    }

    /** Stops accepting; established connections stay open until the node closes them. */
    @Override
    public void close() throws IOException {
        listener.close();
    }

    /** Stops accepting, and resets all connections. */
    public void abort() throws IOException {
        close();
        connections.forEach(RelayConnection::reset);
    }
}
