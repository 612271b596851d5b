package turtlelab.labctl.relay;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The handler for bytes from a client to a node. At normal speed bytes are forwarded first and inspected afterwards. In a slowed lab each frame is buffered: messages wait in the {@link Gate} until a writer thread forwards them, while handshakes and pings pass at once to keep the link alive.
 */
final class Tap implements Pump.Course {

    private static final Duration GLANCE = Duration.ofMillis(10);

    private final Outlet outlet;
    private final Gate gate;
    private final Lookout lookout;
    private final Meter meter;
    private final Frames frames = new Frames();
    private ByteArrayOutputStream gathered = new ByteArrayOutputStream();
    private boolean gathers;
    private boolean hasPorter;
    private volatile boolean foreign;

    /**
 * While true the writer thread may write, so no partial frame may be written.
 */
    private volatile boolean waiting;

    Tap(Outlet outlet, Supplier<Link> link, Gate gate) {
        this.outlet = outlet;
        this.gate = gate;
        this.lookout = gate.lookout();
        this.meter = lookout.meter(link);
    }

    /**
 * Whether the client uses a protocol other than turtled's frames.
 */
    boolean isForeign() {
        return foreign;
    }

    @Override
    public void carry(ByteBuffer bytes) throws IOException, InterruptedException {
        while (bytes.hasRemaining()) {
            boolean slowed = gate.isSlowed();
            if (frames.isBetween()) {
                gathers = slowed || waiting;
            }
            if (gathers) {
                gather(bytes);
            } else if (slowed) {
                int from = bytes.position();
                look(bytes);
                outlet.pass(bytes.slice(from, bytes.position() - from));
            } else {
                outlet.pass(bytes.duplicate());
                while (bytes.hasRemaining()) {
                    look(bytes);
                }
            }
        }
    }

    private void look(ByteBuffer bytes) {
        int size = bytes.remaining();
        boolean isMessage = frames.advance(bytes);
        if (!foreign && frames.isForeign()) {
            foreign = true;
        }
        if (lookout.isWatched() && foreign) {
            meter.count(size);
        } else if (lookout.isWatched() && isMessage) {
            show(frames.head());
        }
    }

    private void show(Head head) {
        if (meter.picks(head, frames.size())) {
            var message = lookout.note(meter.link(), head);
            var weather = outlet.weather();
            long arrives = message.sent() + weather.delay().toMillis();
            lookout.show(weather.cut() ? message.lost() : message.passed(arrives));
        }
    }

    private void gather(ByteBuffer bytes) throws IOException, InterruptedException {
        int from = bytes.position();
        boolean isMessage = frames.advance(bytes);
        if (frames.isForeign()) {
            throw new IOException("invalid frame length");
        }
        var piece = new byte[bytes.position() - from];
        bytes.get(from, piece);
        gathered.writeBytes(piece);
        if (frames.isBetween()) {
            var frame = ByteBuffer.wrap(gathered.toByteArray());
            gathered = new ByteArrayOutputStream();
            hand(frame, isMessage);
        }
    }

    private synchronized void hand(ByteBuffer frame, boolean isMessage)
            throws IOException, InterruptedException {
        if (isMessage) {
            var _ = meter.link(); // the first lookup is too slow to run under the queue's lock
            gate.admit(meter, frames.head(), frame, outlet.weather().cut());
        } else {
            outlet.pass(frame);
        }
        if (deliver() && !hasPorter) {
            hasPorter = true;
            Thread.ofVirtual().name("relay-held-write").start(this::fetchAll);
        }
    }

    private void fetchAll() {
        try {
            do {
                lookout.time().pause(GLANCE);
            } while (fetch());
        } catch (IOException | InterruptedException _) { // the connection closed, which its pumps detect
            gate.abandon(meter);
        }
    }

    private synchronized boolean fetch() throws IOException, InterruptedException {
        hasPorter = deliver();
        return hasPorter;
    }

    /**
 * Forwards the due messages; returns whether more are queued.
 */
    private boolean deliver() throws IOException, InterruptedException {
        for (var frame : gate.due(meter, outlet.weather().cut())) {
            outlet.pass(frame);
        }
        waiting = gate.keeps(meter);
        return waiting;
    }

    @Override
    public synchronized void close() {
        gate.abandon(meter);
        lookout.forget(meter);
    }
}
