package turtlelab.node.listener;

import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.tls.TlsErrors;
import turtlelab.node.base.HeapLimit;
import turtlelab.node.base.concurrent.LogThrottle;
import turtlelab.node.tls.AcceptedConnection;
import turtlelab.node.tls.TlsConnection;

/**
 * The route for TLS, which matches the other routes against the decrypted bytes. Each handshake
 * runs on a virtual thread until its protocol is detected, within the sniffer's timeout. If too
 * many are in progress, the oldest is closed.
 */
final class TlsAcceptor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TlsAcceptor.class);
    private static final ProtocolMatcher TLS = ProtocolMatcher.startsWith(new byte[] {0x16, 0x03});
    private static final ProtocolMatcher NO_TLS =
            seen -> TLS.match(seen) == ProtocolMatch.NO ? ProtocolMatch.YES : ProtocolMatch.NO;

    /** The heap budget per handshake: several times its actual use. */
    private static final int HANDSHAKE_BYTES = 256 << 10;

    private static final long MAX_HEAP = 1L << 30;
    private final PortConfig port;
    private final List<ProtocolRoute> routes;
    private final LogThrottle logThrottle;
    private final long maxPending;
    private final SequencedSet<SocketChannel> pending = new LinkedHashSet<>();

    TlsAcceptor(PortConfig port, List<ProtocolRoute> routes) {
        this.port = port;
        this.routes = List.copyOf(routes);
        this.logThrottle = new LogThrottle(port.time());
        this.maxPending = Math.min(port.limits().connections(), HeapLimit.part(1, MAX_HEAP) / HANDSHAKE_BYTES);
    }

    /** The routes of an address. A client that uses the wrong scheme is logged and rejected. */
    List<ProtocolRoute> routesAt(SocketAddress address) {
        var all = new ArrayList<>(
                port.addresses().plain().contains(address)
                        ? routes
                        : List.of(rejecting(
                                NO_TLS, "tls: first record does not look like a TLS handshake; use https://")));
        all.add(
                port.addresses().secure().contains(address)
                        ? new ProtocolRoute(TLS, this::begin)
                        : rejecting(TLS, "tls: this port is plain; use http://, or let it listen on https://"));
        return all;
    }

    private ProtocolRoute rejecting(ProtocolMatcher matcher, String why) {
        return new ProtocolRoute(matcher, connection -> {
            logRejection(connection, why);
            connection.socket().close();
        });
    }

    private void logRejection(AcceptedConnection connection, String why) {
        logThrottle.warn("rejected connection from \"%s\" to the %s %s (error \"%s\")"
                .formatted(connection.remoteAddress().getHostAddress(), port.name(), connection.listenerName(), why));
    }

    private synchronized void begin(AcceptedConnection connection) {
        if (pending.size() >= maxPending) {
            abort(pending.getFirst());
        }
        pending.add(connection.socket());
        Thread.ofVirtual().name("handshake").start(() -> serve(connection));
    }

    private void serve(AcceptedConnection connection) {
        var socket = connection.socket();
        var deadline = ForkJoinPool.commonPool()
                .schedule(() -> abort(socket), port.limits().timeout().toNanos(), TimeUnit.NANOSECONDS);
        try {
            socket.configureBlocking(true);
            handOver(socket, TlsConnection.accept(connection, port.addresses().tls()));
        } catch (IOException e) {
            TlsErrors.describe(e).ifPresent(why -> {
                logRejection(connection, why);
                drain(socket);
            });
            ProtocolSniffer.drop(socket);
        } catch (RuntimeException e) {
            LOG.error("internal error in a TLS handshake; closing the connection", e);
            ProtocolSniffer.drop(socket);
        } finally {
            deadline.cancel(false);
            abort(socket);
        }
    }

    private void handOver(SocketChannel socket, TlsConnection tls) throws IOException {
        var first = new PendingConnection(socket, routes, 0);
        var scratch = ByteBuffer.allocate(port.limits().bytes());
        while (first.route().isEmpty()) {
            if (first.cannotMatch(scratch.capacity()) || !first.read(tls::read, scratch)) {
                return;
            }
        }
        if (release(socket)) {
            socket.configureBlocking(false);
            first.route().orElseThrow().receiver().accept(tls.accepted(first.prefix()));
        }
    }

    /**
     * Closing with unread bytes would reset the connection before the client reads the TLS alert.
     */
    private static void drain(SocketChannel socket) {
        try {
            socket.shutdownOutput();
            Channels.newInputStream(socket).skipNBytes(HANDSHAKE_BYTES);
        } catch (IOException _) { // the client disconnected
            return;
        }
    }

    private synchronized boolean release(SocketChannel socket) {
        return pending.remove(socket);
    }

    private void abort(SocketChannel socket) {
        if (release(socket)) {
            ProtocolSniffer.drop(socket);
        }
    }

    @Override
    public synchronized void close() {
        List.copyOf(pending).forEach(this::abort);
    }
}
