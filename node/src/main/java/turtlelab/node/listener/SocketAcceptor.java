package turtlelab.node.listener;

import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.TimeSource;

/**
 * An acceptor for a port's listening sockets, in the sniffer's selector. When accept fails, as with
 * too many open files, it backs off and leaves connections in the kernel backlog: retrying at once
 * would only spin a CPU. Used by the sniffer's thread.
 */
final class SocketAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(SocketAcceptor.class);
    private static final Duration BACKOFF = Duration.ofMillis(500);
    private static final int MAX_BATCH = 64;

    /** etcd's TCP keepalive, which keeps NATs from forgetting a quiet watch, and finds a vanished client in 165 s. */
    private static final int KEEPALIVE_IDLE_SECONDS = 30;

    private static final int KEEPALIVE_INTERVAL_SECONDS = 15;
    private static final int KEEPALIVE_PROBES = 9;

    private final TimeSource time;
    private final List<SelectionKey> keys = new ArrayList<>();
    private boolean backingOff;
    private long backoffDeadline;

    SocketAcceptor(List<ServerSocketChannel> sockets, Selector selector, TimeSource time) throws IOException {
        this.time = time;
        for (var socket : sockets) {
            socket.configureBlocking(false);
            keys.add(socket.register(selector, SelectionKey.OP_ACCEPT));
        }
    }

    /** Accepts a bounded batch of connections, so that other sockets are not starved. */
    void accept(SelectionKey key, Consumer<SocketChannel> arrived) {
        if (!(key.channel() instanceof ServerSocketChannel socket)) {
            throw new IllegalArgumentException("no listening socket: " + key.channel());
        }
        try {
            for (int i = 0; i < MAX_BATCH; i++) {
                var channel = socket.accept();
                if (channel == null) {
                    return;
                }
                arrived.accept(prepared(channel));
            }
        } catch (IOException e) {
            LOG.warn("{} temporarily cannot accept connections: {}", address(socket), e.getMessage());
            backOff();
        }
    }

    private static SocketChannel prepared(SocketChannel channel) throws IOException {
        try {
            channel.configureBlocking(false);
            setIfSupported(channel, StandardSocketOptions.TCP_NODELAY, true);
            setIfSupported(channel, StandardSocketOptions.SO_KEEPALIVE, true);
            setIfSupported(channel, ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS);
            setIfSupported(channel, ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_INTERVAL_SECONDS);
            setIfSupported(channel, ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** A Unix socket has none of TCP's options. */
    private static <T> void setIfSupported(SocketChannel channel, SocketOption<T> option, T value) throws IOException {
        if (channel.supportedOptions().contains(option)) {
            channel.setOption(option, value);
        }
    }

    private static String address(ServerSocketChannel socket) {
        try {
            return String.valueOf(socket.getLocalAddress());
        } catch (IOException _) {
            return "a closed socket";
        }
    }

    private void backOff() {
        keys.forEach(key -> key.interestOps(0));
        backingOff = true;
        backoffDeadline = time.deadline(BACKOFF);
    }

    /** Ends an expired backoff; returns the select timeout until it expires, 0 for none. */
    long millisToNextTry() {
        if (!backingOff) {
            return 0;
        }
        if (time.isPast(backoffDeadline)) {
            keys.forEach(key -> key.interestOps(SelectionKey.OP_ACCEPT));
            backingOff = false;
            return 0;
        }
        return Math.max(1, Duration.ofNanos(backoffDeadline - time.nanos()).toMillis());
    }
}
