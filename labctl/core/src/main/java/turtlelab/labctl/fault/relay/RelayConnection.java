package turtlelab.labctl.fault.relay;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import turtlelab.common.host.HostSystem;

/** One client's connection through the relay. */
final class RelayConnection {

    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    /** A short wait: what a client sends after the node has closed its side no longer matters. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private final SocketChannel client;
    private final SocketChannel node;
    private final Supplier<RelayLink> linkResolver;
    private final Runnable onData;
    private final ConnectionTap tap;
    private ConnectionTap.@Nullable Side closer;
    private @Nullable RelayLink link;

    RelayConnection(SocketChannel client, Supplier<RelayLink> linkResolver, Runnable onData, ConnectionTap tap)
            throws IOException {
        this.tap = tap;
        this.onData = onData;
        this.client = client;
        this.linkResolver = linkResolver;
        this.node = SocketChannel.open(StandardProtocolFamily.INET);
    }

    /** The link from the client to the node. */
    synchronized RelayLink link() {
        if (link == null) {
            link = linkResolver.get();
        }
        return link;
    }

    /** Relays until the connection closes; returns false if the upstream refused it. */
    boolean serve(InetSocketAddress target, LinkFaultTable faultTable, MessageHoldQueue holdQueue) {
        try (client;
                node) {
            client.socket().setTcpNoDelay(true);
            node.socket().setTcpNoDelay(true);
            if (HostSystem.current() == HostSystem.MAC && target.getAddress().isLoopbackAddress()) {
                // Peer certificates name 127.0.0.1. macOS would connect from the target's own alias.
                node.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            }
            node.socket().connect(target, CONNECT_TIMEOUT_MILLIS);
            var pump = new RelayPump(client, node, this::link, faultTable, new Direction(ConnectionTap.Side.CLIENT));
            var interceptor = new FrameInterceptor(pump, this::link, holdQueue);
            var upstream = Thread.ofPlatform().daemon().name("relay-upstream").start(() -> pump(pump, interceptor));
            pumpDownstream(faultTable, holdQueue.observer(), interceptor);
            upstream.join(DRAIN_TIMEOUT);
            return true;
        } catch (IOException | InterruptedException e) { // both sides see the connection close
            return !(e instanceof ConnectException);
        } finally {
            tap.close(noteCloser(ConnectionTap.Side.CLIENT));
        }
    }

    /** Pumps from node to client. In this direction etcd sends messages, but turtled does not. */
    private void pumpDownstream(LinkFaultTable faultTable, TrafficObserver observer, FrameInterceptor upstream)
            throws IOException, InterruptedException {
        Supplier<RelayLink> back = () -> link().reversed();
        var pump = new RelayPump(node, client, back, faultTable, new Direction(ConnectionTap.Side.NODE));
        var meter = observer.meter(back);
        try {
            pump.run(bytes -> {
                if (observer.hasSubscribers() && upstream.isOtherProtocol()) {
                    meter.count(bytes.remaining());
                }
                pump.forward(bytes);
            });
        } finally {
            observer.unregister(meter);
        }
    }

    private void pump(RelayPump pump, FrameInterceptor interceptor) {
        try {
            pump.run(interceptor, onData);
        } catch (IOException | InterruptedException _) {
            reset();
        }
    }

    /** Resets the connection; bytes in flight are lost. */
    void reset() {
        tap.close(noteCloser(ConnectionTap.Side.RELAY));
        try (client;
                node) {
            client.socket().setSoLinger(true, 0);
        } catch (IOException _) { // already closed
            return;
        }
    }

    /** Returns the side that has ended the connection first. */
    private synchronized ConnectionTap.Side noteCloser(ConnectionTap.Side side) {
        if (closer == null) {
            closer = side;
        }
        return closer;
    }

    private final class Direction implements RelayPump.Owner {
        private final ConnectionTap.Side sender;

        Direction(ConnectionTap.Side sender) {
            this.sender = sender;
        }

        @Override
        public boolean isSilent() {
            return tap.isSilent();
        }

        @Override
        public ByteBuffer admit(ByteBuffer bytes) throws IOException {
            var admitted = tap.admit(sender, bytes);
            if (admitted.isEmpty()) {
                reset();
                throw new IOException("a fault has reset the connection");
            }
            return admitted.get();
        }

        @Override
        public void onSenderClosed() {
            noteCloser(sender);
        }
    }
}
