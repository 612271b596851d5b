package turtlelab.labctl.fault.relay;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * The handler for bytes from a client to a node. At normal speed bytes are forwarded first and
 * inspected afterwards. In a slowed lab each frame is buffered: messages wait in the {@link
 * MessageHoldQueue} until a writer thread forwards them, while handshakes and pings pass at once to
 * keep the link alive.
 */
final class FrameInterceptor implements RelayPump.Handler {

    private final RelaySink sink;
    private final MessageHoldQueue holdQueue;
    private final TrafficObserver observer;
    private final TrafficMeter meter;
    private final FrameScanner scanner = new FrameScanner();
    private ByteArrayOutputStream frameBuffer = new ByteArrayOutputStream();
    private boolean buffering;
    private boolean hasWriter;
    private volatile boolean otherProtocol;

    /** While true the writer thread may write, so no partial frame may be written. */
    private volatile boolean waiting;

    FrameInterceptor(RelaySink sink, Supplier<RelayLink> link, MessageHoldQueue holdQueue) {
        this.sink = sink;
        this.holdQueue = holdQueue;
        this.observer = holdQueue.observer();
        this.meter = observer.meter(link);
    }

    /** Whether the client uses a protocol other than turtled's frames. */
    boolean isOtherProtocol() {
        return otherProtocol;
    }

    @Override
    public void handle(ByteBuffer bytes) throws IOException, InterruptedException {
        while (bytes.hasRemaining()) {
            boolean slowed = holdQueue.isSlowed();
            if (scanner.isAtBoundary()) {
                buffering = slowed || waiting;
            }
            if (buffering) {
                buffer(bytes);
            } else if (slowed) {
                int from = bytes.position();
                inspect(bytes);
                sink.forward(bytes.slice(from, bytes.position() - from));
            } else {
                sink.forward(bytes.duplicate());
                while (bytes.hasRemaining()) {
                    inspect(bytes);
                }
            }
        }
    }

    private void inspect(ByteBuffer bytes) {
        int size = bytes.remaining();
        boolean isMessage = scanner.advance(bytes);
        if (!otherProtocol && scanner.isOtherProtocol()) {
            otherProtocol = true;
        }
        if (observer.hasSubscribers() && otherProtocol) {
            meter.count(size);
        } else if (observer.hasSubscribers() && isMessage) {
            publish(scanner.header());
        }
    }

    private void publish(PeerMessageHeader header) {
        boolean isRoutine = PeerMessageHeader.isRoutine(header.kind());
        if (isRoutine ? meter.sampleRoutine(header, scanner.size()) : meter.sample(header, scanner.size())) {
            var message = observer.newEvent(meter.link(), header);
            var faults = sink.faults();
            long arrives = message.sent() + faults.delay().toMillis();
            observer.publish(faults.cut() ? message.lost() : message.passed(arrives));
            if (!isRoutine) {
                observer.news().signal();
            }
        }
    }

    private void buffer(ByteBuffer bytes) throws IOException, InterruptedException {
        int from = bytes.position();
        boolean isMessage = scanner.advance(bytes);
        if (scanner.isOtherProtocol()) {
            throw new IOException("invalid frame length");
        }
        var piece = new byte[bytes.position() - from];
        bytes.get(from, piece);
        frameBuffer.writeBytes(piece);
        if (scanner.isAtBoundary()) {
            var frame = ByteBuffer.wrap(frameBuffer.toByteArray());
            frameBuffer = new ByteArrayOutputStream();
            dispatch(frame, isMessage);
        }
    }

    private synchronized void dispatch(ByteBuffer frame, boolean isMessage) throws IOException, InterruptedException {
        // The first lookup is too slow for the queue's lock. With lsof it would also make the link's first message
        // arrive after a step has ended, so the handshake or a ping takes that delay.
        var _ = meter.link();
        if (isMessage) {
            holdQueue.enqueue(meter, scanner.header(), frame, sink.faults().cut());
        } else {
            sink.forward(frame);
        }
        if (deliver() && !hasWriter) {
            hasWriter = true;
            Thread.ofVirtual().name("relay-held-write").start(this::drainAll);
        }
    }

    private void drainAll() {
        try {
            var changes = holdQueue.changes().listen();
            do {
                var _ = changes.await(holdQueue.timeUntilDue(meter));
            } while (drain());
        } catch (IOException | InterruptedException _) { // the connection closed, which its pumps detect
            holdQueue.dropAll(meter);
        }
    }

    private synchronized boolean drain() throws IOException, InterruptedException {
        hasWriter = deliver();
        return hasWriter;
    }

    /** Forwards the due messages; returns whether more are queued. */
    private boolean deliver() throws IOException, InterruptedException {
        for (var frame : holdQueue.due(meter, sink.faults().cut())) {
            sink.forward(frame);
        }
        waiting = holdQueue.hasQueued(meter);
        return waiting;
    }

    @Override
    public synchronized void close() {
        holdQueue.dropAll(meter);
        observer.unregister(meter);
    }
}
