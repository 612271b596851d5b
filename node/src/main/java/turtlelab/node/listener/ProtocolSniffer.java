package turtlelab.node.listener;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.TimeSource;
import turtlelab.node.tls.AcceptedConnection;

/**
 * A selector loop that accepts connections, reads their first bytes until a {@link ProtocolRoute}
 * matches, and hands over the raw socket. One thread serves all addresses of a port.
 *
 * <p>A connection is closed if no route can match, if it times out, or if it is the oldest of too
 * many pending ones. So a silent client costs one socket and a few kilobytes for ten seconds, and
 * does not delay other clients.
 */
final class ProtocolSniffer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProtocolSniffer.class);

    private final SnifferLimits limits;
    private final TimeSource time;
    private final Map<ServerSocketChannel, List<ProtocolRoute>> sockets;
    private final Selector selector;
    private final SocketAcceptor acceptor;
    private final Thread thread;
    // In order of arrival, hence of deadline.
    private final LinkedHashMap<SelectionKey, PendingConnection> waiting = new LinkedHashMap<>();
    private final List<PendingConnection> matched = new ArrayList<>();
    private final ByteBuffer scratch;
    private volatile boolean closing;

    private ProtocolSniffer(PortConfig port, Map<ServerSocketChannel, List<ProtocolRoute>> sockets) throws IOException {
        this.limits = port.limits();
        this.time = port.time();
        this.sockets = Map.copyOf(sockets);
        this.selector = Selector.open();
        this.acceptor = new SocketAcceptor(List.copyOf(sockets.keySet()), selector, time);
        this.scratch = ByteBuffer.allocateDirect(limits.bytes());
        this.thread =
                Thread.ofPlatform().daemon().name(port.name() + "-sniffer").unstarted(this::run);
    }

    /**
     * Starts accepting.
     *
     * @param sockets the listening sockets, each with its ordered routes; closed with the sniffer
     */
    static ProtocolSniffer start(PortConfig port, Map<ServerSocketChannel, List<ProtocolRoute>> sockets)
            throws IOException {
        var sniffer = new ProtocolSniffer(port, sockets);
        sniffer.thread.start();
        return sniffer;
    }

    private void run() {
        try (selector) {
            while (!closing) {
                selector.select(millisToNextDeadline());
                processSelected();
                handOverMatched();
                dropExpired();
            }
        } catch (IOException e) {
            LOG.error("the selector failed; this port no longer accepts connections", e);
        } finally {
            closing = true;
            sockets.keySet().forEach(ProtocolSniffer::drop);
            waiting.values().forEach(connection -> drop(connection.channel()));
        }
    }

    private void processSelected() {
        for (var key : selector.selectedKeys()) {
            if (!key.isValid()) {
                continue;
            }
            if (key.isAcceptable()) {
                var routes = sockets.getOrDefault(key.channel(), List.of());
                acceptor.accept(key, it -> admit(it, routes));
            } else {
                read(key);
            }
        }
        selector.selectedKeys().clear();
    }

    /** Reads before registering with the selector, since most clients have already sent data. */
    private void admit(SocketChannel channel, List<ProtocolRoute> routes) {
        var pending = new PendingConnection(channel, routes, time.deadline(limits.timeout()));
        if (!examine(pending)) {
            await(pending);
        }
    }

    private void read(SelectionKey key) {
        var connection = waiting.get(key);
        if (connection != null && examine(connection)) {
            waiting.remove(key);
            key.cancel();
        }
    }

    private void await(PendingConnection pending) {
        if (waiting.size() >= limits.connections()) {
            evict(waiting.firstEntry().getKey());
        }
        try {
            var key = pending.channel().register(selector, SelectionKey.OP_READ);
            waiting.put(key, pending);
        } catch (ClosedChannelException _) {
            drop(pending.channel());
        }
    }

    /** Reads and matches. Returns whether the connection was matched or closed. */
    private boolean examine(PendingConnection connection) {
        try {
            boolean open = connection.read(connection.channel()::read, scratch);
            if (connection.route().isPresent()) {
                matched.add(connection);
                return true;
            }
            if (open && !connection.cannotMatch(limits.bytes())) {
                return false;
            }
        } catch (IOException e) {
            LOG.debug("a client disconnected before its protocol was detected", e);
        } catch (RuntimeException e) {
            LOG.error("internal error in a protocol matcher; closing the connection", e);
        }
        drop(connection.channel());
        return true;
    }

    private void handOverMatched() throws IOException {
        if (matched.isEmpty()) {
            return;
        }
        selector.selectNow(); // Takes cancelled keys out; a channel must leave one selector to
        // enter another.
        for (var connection : matched) {
            handOver(connection);
        }
        matched.clear();
    }

    private static void handOver(PendingConnection connection) {
        try {
            var route = connection.route().orElseThrow();
            route.receiver().accept(new AcceptedConnection(connection.channel(), connection.prefix()));
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot hand a connection to the gRPC or HTTP server: {}", e.toString());
            drop(connection.channel());
        }
    }

    private void dropExpired() {
        while (!waiting.isEmpty() && time.isPast(waiting.firstEntry().getValue().deadlineNanos())) {
            evict(waiting.firstEntry().getKey());
        }
    }

    /** 0 when there is none. */
    private long millisToNextDeadline() {
        long next = acceptor.millisToNextTry();
        if (waiting.isEmpty()) {
            return next;
        }
        long nanos = waiting.firstEntry().getValue().deadlineNanos() - time.nanos();
        long deadline = Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
        return next == 0 ? deadline : Math.min(next, deadline);
    }

    private void evict(SelectionKey key) {
        var connection = waiting.remove(key);
        key.cancel();
        if (connection != null) {
            drop(connection.channel());
        }
    }

    static void drop(Channel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("failed to close a socket", e);
        }
    }

    @Override
    public void close() throws InterruptedException {
        closing = true;
        selector.wakeup();
        thread.join(limits.timeout());
    }
}
