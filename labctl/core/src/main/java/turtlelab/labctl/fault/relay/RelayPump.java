package turtlelab.labctl.fault.relay;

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
import turtlelab.common.base.ChangeWaiter;

/**
 * The copy loop for one direction of a connection. Without faults its thread writes what it reads.
 * Otherwise bytes wait in a queue, which a second thread drains when they are due; a full queue
 * blocks the sender, like a full TCP window.
 */
final class RelayPump implements RelaySink {

    private static final int BUFFER = 32 << 10;
    private static final int WINDOW = 1 << 20;
    private static final int OVERHEAD = 64;

    /** A bandwidth-limited link delivers this many chunks per second. */
    private static final int CHUNKS_PER_SECOND = 20;

    private final SocketChannel from;
    private final SocketChannel to;
    private final Supplier<RelayLink> link;
    private final LinkFaultTable faultTable;
    private final Owner owner;
    private final BlockingQueue<Packet> queue = new LinkedBlockingQueue<>();
    private final Semaphore window = new Semaphore(WINDOW);
    private volatile @Nullable Thread writer;

    private record Packet(ByteBuffer bytes, long arrival) {}

    /** A handler that receives the bytes read and forwards them. */
    interface Handler extends AutoCloseable {
        void handle(ByteBuffer bytes) throws IOException, InterruptedException;

        /** Stops forwarding. */
        @Override
        default void close() {}
    }

    /** The connection of a pump, as one direction sees it. */
    interface Owner {
        boolean isSilent();

        /** Returns the bytes to deliver in place of these, or throws if the connection must end. */
        ByteBuffer admit(ByteBuffer bytes) throws IOException;

        void onSenderClosed();
    }

    /** The link is resolved lazily, because identifying the sender is expensive. */
    RelayPump(SocketChannel from, SocketChannel to, Supplier<RelayLink> link, LinkFaultTable faultTable, Owner owner) {
        this.owner = owner;
        this.from = from;
        this.to = to;
        this.link = link;
        this.faultTable = faultTable;
    }

    /**
     * Forwards all bytes, then the end of the stream.
     *
     * @throws IOException when the connection is lost
     */
    void run(Handler handler) throws IOException, InterruptedException {
        run(handler, () -> {});
    }

    /** The same with a hook that runs before the first bytes are forwarded. */
    void run(Handler handler, Runnable onData) throws IOException, InterruptedException {
        var bytes = ByteBuffer.allocate(BUFFER);
        try {
            try (handler) {
                for (boolean isFirst = true; read(bytes); isFirst = false) {
                    if (isFirst) {
                        onData.run();
                    }
                    handler.handle(bytes.flip());
                }
            }
            if (faults().cut()) {
                throw new IOException("the sender closed the connection while the link was cut");
            }
            acquireWindow(WINDOW);
            to.shutdownOutput();
        } finally {
            if (writer != null) {
                writer.interrupt();
            }
        }
    }

    /** Returns false at the end of the stream. */
    private boolean read(ByteBuffer bytes) throws IOException {
        boolean isOpen = false;
        try {
            isOpen = from.read(bytes.clear()) >= 0;
            return isOpen;
        } finally {
            if (!isOpen) {
                owner.onSenderClosed();
            }
        }
    }

    @Override
    public void forward(ByteBuffer bytes) throws IOException, InterruptedException {
        if (window.availablePermits() == WINDOW && isHealthy()) {
            write(bytes);
            return;
        }
        if (writer == null) {
            writer = Thread.ofVirtual().name("relay-delayed-write").start(this::deliverAll);
        }
        while (bytes.hasRemaining()) {
            var chunk = new byte[Math.min(bytes.remaining(), BUFFER)];
            bytes.get(chunk);
            acquireWindow(chunk.length + OVERHEAD);
            queue.add(new Packet(ByteBuffer.wrap(chunk), faultTable.arrival(link.get())));
        }
    }

    @Override
    public LinkFaults faults() {
        if (owner.isSilent()) {
            return LinkFaults.CUT;
        }
        return faultTable.isEmpty() ? LinkFaults.NONE : faultTable.get(link.get());
    }

    private boolean isHealthy() {
        return faults().equals(LinkFaults.NONE);
    }

    private void acquireWindow(int bytes) throws IOException, InterruptedException {
        while (!window.tryAcquire(bytes, 100, TimeUnit.MILLISECONDS)) {
            if (!to.isOpen() || (writer != null && !writer.isAlive())) {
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
        } catch (IOException | InterruptedException _) { // the connection closed, which its readers detect
            return;
        }
    }

    private void deliver(Packet packet) throws IOException, InterruptedException {
        await(packet.arrival());
        var bytes = packet.bytes();
        for (int done = 0; done < bytes.limit(); ) {
            int chunk = (int) Math.clamp(
                    faultTable.get(link.get()).bytesPerSecond() / CHUNKS_PER_SECOND, 1, bytes.limit() - done);
            await(faultTable.reserve(link.get(), chunk));
            write(bytes.slice(done, chunk));
            done += chunk;
        }
    }

    /** Waits until this time; longer while the link is cut, shorter if it is healed. */
    private void await(long dueNanos) throws InterruptedException {
        var changes = faultTable.changes().listen();
        while (!isHealthy()) {
            long left = faults().cut()
                    ? ChangeWaiter.RESYNC_INTERVAL.toNanos()
                    : dueNanos - faultTable.time().nanos();
            if (left <= 0) {
                return;
            }
            var _ = changes.await(Duration.ofNanos(left));
        }
    }

    private void write(ByteBuffer bytes) throws IOException {
        var admitted = owner.admit(bytes);
        while (admitted.hasRemaining()) {
            to.write(admitted);
        }
        bytes.position(bytes.limit());
    }
}
