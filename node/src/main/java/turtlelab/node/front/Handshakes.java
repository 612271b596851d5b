package turtlelab.node.front;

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
import turtlelab.join.tls.TlsTrouble;
import turtlelab.node.base.Heap;
import turtlelab.node.base.work.OncePerMinute;
import turtlelab.node.tls.Line;
import turtlelab.node.tls.Tunnel;

/**
 * The route for TLS, which matches the other routes against the decrypted bytes. Each handshake runs on a virtual thread until its protocol is detected, within the sniffer's timeout. If too many are in progress, the oldest is closed.
 */
final class Handshakes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Handshakes.class);
    private static final Matcher TLS = Matcher.startsWith(new byte[] {0x16, 0x03});
    private static final Matcher NO_TLS =
            seen -> TLS.look(seen) == Verdict.NO ? Verdict.YES : Verdict.NO;

    /**
 * The heap budget per handshake: several times its actual use.
 */
    private static final int BYTES_EACH = 256 << 10;

    private static final long MOST_HEAP = 1L << 30;
    private final Port port;
    private final List<Door> doors;
    private final OncePerMinute rarely;
    private final long most;
    private final SequencedSet<SocketChannel> underWay = new LinkedHashSet<>();

    Handshakes(Port port, List<Door> doors) {
        this.port = port;
        this.doors = List.copyOf(doors);
        this.rarely = new OncePerMinute(port.time());
        this.most = Math.min(port.limits().connections(), Heap.part(1, MOST_HEAP) / BYTES_EACH);
    }

    /**
 * The routes of an address. A client that uses the wrong scheme is logged and rejected.
 */
    List<Door> doorsAt(SocketAddress address) {
        var all =
                new ArrayList<>(
                        port.addresses().plain().contains(address)
                                ? doors
                                : List.of(
                                        refusing(
                                                NO_TLS,
                                                "tls: first record does not look like a TLS"
                                                        + " handshake; use https://")));
        all.add(
                port.addresses().secure().contains(address)
                        ? new Door(TLS, this::begin)
                        : refusing(
                                TLS,
                                "tls: this port is plain; use http://, or let it listen on"
                                        + " https://"));
        return all;
    }

    private Door refusing(Matcher matcher, String why) {
        return new Door(
                matcher,
                line -> {
                    tell(line, why);
                    line.socket().close();
                });
    }

    private void tell(Line line, String why) {
        rarely.warn(
                "rejected connection from \"%s\" to the %s %s (error \"%s\")"
                        .formatted(
                                line.caller().getHostAddress(), port.name(), line.entrance(), why));
    }

    private synchronized void begin(Line line) {
        if (underWay.size() >= most) {
            end(underWay.getFirst());
        }
        underWay.add(line.socket());
        Thread.ofVirtual().name("handshake").start(() -> serve(line));
    }

    private void serve(Line line) {
        var socket = line.socket();
        var deadline =
                ForkJoinPool.commonPool()
                        .schedule(
                                () -> end(socket),
                                port.limits().patience().toNanos(),
                                TimeUnit.NANOSECONDS);
        try {
            socket.configureBlocking(true);
            handOver(socket, Tunnel.accept(line, port.addresses().tls()));
        } catch (IOException e) {
            TlsTrouble.in(e)
                    .ifPresent(
                            why -> {
                                tell(line, why);
                                hearOut(socket);
                            });
            Sniffer.drop(socket);
        } catch (RuntimeException e) {
            LOG.error("internal error in a TLS handshake; closing the connection", e);
            Sniffer.drop(socket);
        } finally {
            deadline.cancel(false);
            end(socket);
        }
    }

    private void handOver(SocketChannel socket, Tunnel tunnel) throws IOException {
        var first = new Undecided(socket, doors, 0);
        var scratch = ByteBuffer.allocate(port.limits().bytes());
        while (first.door().isEmpty()) {
            if (first.isHopeless(scratch.capacity()) || !first.read(tunnel::read, scratch)) {
                return;
            }
        }
        if (release(socket)) {
            socket.configureBlocking(false);
            first.door().orElseThrow().receiver().take(tunnel.line(first.prefix()));
        }
    }

    /**
 * Closing with unread bytes would reset the connection before the client reads the TLS alert.
 */
    private static void hearOut(SocketChannel socket) {
        try {
            socket.shutdownOutput();
            Channels.newInputStream(socket).skipNBytes(BYTES_EACH);
        } catch (IOException _) { // the client disconnected
            return;
        }
    }

    private synchronized boolean release(SocketChannel socket) {
        return underWay.remove(socket);
    }

    private void end(SocketChannel socket) {
        if (release(socket)) {
            Sniffer.drop(socket);
        }
    }

    @Override
    public synchronized void close() {
        List.copyOf(underWay).forEach(this::end);
    }
}
