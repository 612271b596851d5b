package turtlelab.node.app.fire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy for a node's port. It can block all traffic to the node, or limit all connections together to a number of bytes per second.
 */
final class Gate implements AutoCloseable {
    private static final int PORT = 2380;
    private static final int BACKLOG = 50;
    private static final int PIECE = 2048;
    private static final double NANOS = 1e9;

    private final ServerSocket door;
    private final String target;
    private final Set<Socket> through = ConcurrentHashMap.newKeySet();
    private final AtomicLong carried = new AtomicLong();
    private final AtomicInteger guests = new AtomicInteger();
    private volatile boolean shut;
    private volatile double nanosPerByte;

    private Gate(ServerSocket door, String target) {
        this.door = door;
        this.target = target;
    }

    /**
 * Starts an unrestricted proxy from the peer port of one address to that of another.
 */
    static Gate at(String host, String target) throws IOException {
        var door = new ServerSocket();
        door.setReceiveBufferSize(2 * PIECE); // A throttled link must not buffer much in advance.
        door.bind(new InetSocketAddress(host, PORT), BACKLOG);
        var gate = new Gate(door, target);
        Thread.ofVirtual().name("gate").start(gate::admit);
        return gate;
    }

    String url() {
        return "http://" + door.getInetAddress().getHostAddress() + ":" + PORT;
    }

    void shut() throws IOException {
        shut = true;
        for (var socket : through) {
            socket.close();
        }
    }

    void open() {
        open(0);
    }

    /**
 * Unblocks it with this rate limit, or without one, and resets the counters.
 */
    void open(int bytesPerSecond) {
        nanosPerByte = bytesPerSecond == 0 ? 0 : NANOS / bytesPerSecond;
        carried.set(0);
        guests.set(0);
        shut = false;
    }

    long carried() {
        return carried.get();
    }

    /** How many connections were made. */
    int guests() {
        return guests.get();
    }

    private void admit() {
        while (!door.isClosed()) {
            try {
                lead(door.accept());
            } catch (IOException _) {
                // It is closed, or the node is not listening; the next connection may succeed.
            }
        }
    }

    private void lead(Socket guest) throws IOException {
        if (shut) {
            guest.close();
            return;
        }
        guests.incrementAndGet();
        var inside = new Socket();
        through.add(guest);
        try {
            inside.connect(new InetSocketAddress(target, PORT), 1000);
        } catch (IOException e) {
            guest.close();
            throw e;
        }
        Thread.ofVirtual().start(() -> carryIn(guest, inside));
        Thread.ofVirtual().start(() -> carry(inside, guest));
    }

    private void carryIn(Socket from, Socket to) {
        try (from;
                to) {
            var piece = new byte[PIECE];
            var in = from.getInputStream();
            for (int read; (read = in.read(piece)) >= 0; ) {
                squeeze(read);
                to.getOutputStream().write(piece, 0, read);
            }
        } catch (IOException _) { // one side has closed
            return;
        } finally {
            through.remove(from);
        }
    }

    /**
 * Delays one chunk at a time, for as long as its bytes take at the rate limit.
 */
    private synchronized void squeeze(int bytes) {
        carried.addAndGet(bytes);
        long until = System.nanoTime() + (long) (bytes * nanosPerByte);
        for (long left; (left = until - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(left);
        }
    }

    private void carry(Socket from, Socket to) {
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
        door.close();
        shut();
    }
}
