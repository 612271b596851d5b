package turtlelab.node.app.robustness;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy for a node's port. It can block all traffic to the node, or limit all connections
 * together to a number of bytes per second.
 */
final class ThrottlingProxy implements AutoCloseable {
    private static final int PORT = 2380;
    private static final int BACKLOG = 50;
    private static final int CHUNK = 2048;
    private static final double NANOS = 1e9;

    private final ServerSocket listener;
    private final String target;
    private final Set<Socket> through = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytesForwarded = new AtomicLong();
    private final AtomicInteger connectionCount = new AtomicInteger();
    private volatile boolean shut;
    private volatile double nanosPerByte;

    private ThrottlingProxy(ServerSocket listener, String target) {
        this.listener = listener;
        this.target = target;
    }

    /** Starts an unrestricted proxy from the peer port of one address to that of another. */
    static ThrottlingProxy at(String host, String target) throws IOException {
        var listener = new ServerSocket();
        listener.setReceiveBufferSize(2 * CHUNK); // A throttled link must not buffer much in advance.
        listener.bind(new InetSocketAddress(host, PORT), BACKLOG);
        var proxy = new ThrottlingProxy(listener, target);
        Thread.ofVirtual().name("gate").start(proxy::acceptAll);
        return proxy;
    }

    String url() {
        return "http://" + listener.getInetAddress().getHostAddress() + ":" + PORT;
    }

    void block() throws IOException {
        shut = true;
        for (var socket : through) {
            socket.close();
        }
    }

    void open() {
        open(0);
    }

    /** Unblocks it with this rate limit, or without one, and resets the counters. */
    void open(int bytesPerSecond) {
        nanosPerByte = bytesPerSecond == 0 ? 0 : NANOS / bytesPerSecond;
        bytesForwarded.set(0);
        connectionCount.set(0);
        shut = false;
    }

    long bytesForwarded() {
        return bytesForwarded.get();
    }

    /** How many connections have carried data, except the periodic probes of the node's clock. */
    int connectionCount() {
        return connectionCount.get();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException _) {
                // It is closed, or the node is not listening; the next connection may succeed.
            }
        }
    }

    private void connect(Socket client) throws IOException {
        if (shut) {
            client.close();
            return;
        }
        var inside = new Socket();
        through.add(client);
        try {
            inside.connect(new InetSocketAddress(target, PORT), 1000);
        } catch (IOException e) {
            client.close();
            throw e;
        }
        Thread.ofVirtual().start(() -> copyThrottled(client, inside));
        Thread.ofVirtual().start(() -> copy(inside, client));
    }

    private void copyThrottled(Socket from, Socket to) {
        try (from;
                to) {
            var piece = new byte[CHUNK];
            var in = from.getInputStream();
            int read = in.read(piece);
            if (read > 0 && !new String(piece, StandardCharsets.ISO_8859_1).startsWith("GET /raft/probing")) {
                connectionCount.incrementAndGet();
            }
            for (; read >= 0; read = in.read(piece)) {
                throttle(read);
                to.getOutputStream().write(piece, 0, read);
            }
        } catch (IOException _) { // one side has closed
            return;
        } finally {
            through.remove(from);
        }
    }

    /** Delays one chunk at a time, for as long as its bytes take at the rate limit. */
    private synchronized void throttle(int bytes) {
        bytesForwarded.addAndGet(bytes);
        long until = System.nanoTime() + (long) (bytes * nanosPerByte);
        for (long left; (left = until - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(left);
        }
    }

    private void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) { // one side has closed
            return;
        } finally {
            through.remove(from);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        block();
    }
}
