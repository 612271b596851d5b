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
 * The copy loop for one direction of a connection. Without faults its thread writes what it reads. Otherwise bytes wait in a queue, which a second thread drains when they are due; a full queue blocks the sender, like a full TCP window.
 */
final class Pump implements Outlet {

    private static final int BUFFER = 32 << 10;
    private static final int WINDOW = 1 << 20;
    private static final int OVERHEAD = 64;
    private static final long GLANCE_NANOS = 5_000_000;

    /**
 * A bandwidth-limited link delivers this many chunks per second.
 */
    private static final int PIECES = 20;

    private final SocketChannel from;
    private final SocketChannel to;
    private final Supplier<Link> link;
    private final Sky sky;
    private final BlockingQueue<Packet> queue = new LinkedBlockingQueue<>();
    private final Semaphore window = new Semaphore(WINDOW);
    private volatile @Nullable Thread courier;

    private record Packet(ByteBuffer bytes, long arrival) {}

    /**
 * A handler that receives the bytes read and forwards them.
 */
    interface Course extends AutoCloseable {
        void carry(ByteBuffer bytes) throws IOException, InterruptedException;

        /**
 * Stops forwarding.
 */
        @Override
        default void close() {}
    }

    /**
 * The link is resolved lazily, because identifying the sender is expensive.
 */
    Pump(SocketChannel from, SocketChannel to, Supplier<Link> link, Sky sky) {
        this.from = from;
        this.to = to;
        this.link = link;
        this.sky = sky;
    }

    /**
 * Forwards all bytes, then the end of the stream.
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
                throw new IOException("the sender closed the connection while the link was cut");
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
            courier = Thread.ofVirtual().name("relay-delayed-write").start(this::deliverAll);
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
                throw new IOException("the receiver closed the connection");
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
                | InterruptedException _) { // the connection closed, which its readers detect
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

    /**
 * Waits until this time; longer while the link is cut, shorter if it is healed.
 */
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
