package turtlelab.labctl.relay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection. In fair weather its thread writes what it has read. Else bytes
 * wait in a queue, which a second thread empties when their time has come; a full queue stops the
 * sender, as a full window would.
 */
final class Pump implements Outlet {

    private static final int BUFFER = 32 << 10;
    private static final int WINDOW = 1 << 20;
    private static final int OVERHEAD = 64;
    private static final long GLANCE_NANOS = 5_000_000;

    /** A narrow link delivers so many pieces a second. */
    private static final int PIECES = 20;

    private final SocketChannel from;
    private final SocketChannel to;
    private final Supplier<Link> link;
    private final Sky sky;
    private final BlockingQueue<Packet> queue = new LinkedBlockingQueue<>();
    private final Semaphore window = new Semaphore(WINDOW);
    private volatile @Nullable Thread courier;

    private record Packet(ByteBuffer bytes, long arrival) {}

    /** What sees to the bytes that were read, and has them passed. */
    interface Course extends AutoCloseable {
        void carry(ByteBuffer bytes) throws IOException, InterruptedException;

        /** From here on it passes nothing. */
        @Override
        default void close() {}
    }

    /** Who speaks is asked only when it matters, since that is work. */
    Pump(SocketChannel from, SocketChannel to, Supplier<Link> link, Sky sky) {
        this.from = from;
        this.to = to;
        this.link = link;
        this.sky = sky;
    }

    /**
     * Passes on all that is sent, and its end.
     *
     * @throws IOException when the connection is lost
     */
    void run(Course course) throws IOException, InterruptedException {
        var bytes = ByteBuffer.allocate(BUFFER);
        try {
            try (course) {
                while (from.read(bytes.clear()) >= 0) {
                    course.carry(bytes.flip());
                }
            }
            if (weather().cut()) {
                throw new IOException("the sender has given up");
            }
            awaitRoom(WINDOW);
            to.shutdownOutput();
        } finally {
            if (courier != null) {
                courier.interrupt();
            }
        }
    }

    @Override
    public void pass(ByteBuffer bytes) throws IOException, InterruptedException {
        if (window.availablePermits() == WINDOW && isFair()) {
            write(bytes);
            return;
        }
        if (courier == null) {
            courier = Thread.ofVirtual().name("relay-courier").start(this::deliverAll);
        }
        while (bytes.hasRemaining()) {
            var piece = new byte[Math.min(bytes.remaining(), BUFFER)];
            bytes.get(piece);
            awaitRoom(piece.length + OVERHEAD);
            queue.add(new Packet(ByteBuffer.wrap(piece), sky.arrival(link.get())));
        }
    }

    @Override
    public Weather weather() {
        return sky.isClear() ? Weather.FAIR : sky.over(link.get());
    }

    private boolean isFair() {
        return sky.isClear() || sky.over(link.get()).equals(Weather.FAIR);
    }

    private void awaitRoom(int bytes) throws IOException, InterruptedException {
        while (!window.tryAcquire(bytes, 100, TimeUnit.MILLISECONDS)) {
            if (!to.isOpen() || (courier != null && !courier.isAlive())) {
                throw new IOException("the receiver is gone");
            }
        }
    }

    private void deliverAll() {
        try {
            while (true) {
                var packet = queue.take();
                deliver(packet);
                window.release(packet.bytes().capacity() + OVERHEAD);
            }
        } catch (IOException
                | InterruptedException _) { // the connection's end, which its readers see
            return;
        }
    }

    private void deliver(Packet packet) throws IOException, InterruptedException {
        await(packet.arrival());
        var bytes = packet.bytes();
        for (int done = 0; done < bytes.limit(); ) {
            int piece =
                    (int)
                            Math.clamp(
                                    sky.over(link.get()).bytesPerSecond() / PIECES,
                                    1,
                                    bytes.limit() - done);
            await(sky.take(link.get(), piece));
            write(bytes.slice(done, piece));
            done += piece;
        }
    }

    /** Longer while the link is cut, shorter when it is healed. */
    private void await(long then) throws InterruptedException {
        while (!isFair()) {
            long left = sky.over(link.get()).cut() ? GLANCE_NANOS : then - sky.time().nanos();
            if (left <= 0) {
                return;
            }
            sky.time().pause(Duration.ofNanos(Math.min(left, GLANCE_NANOS)));
        }
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            to.write(bytes);
        }
    }
}
