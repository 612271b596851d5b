package turtlelab.node.watch;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.replica.Replica;

/**
 * The owner of this member's watches and of the {@code watch} thread. The thread sleeps until revisions are published or a client sends a request; it then reads the new history once and notifies the matching watches. In between, lagging watches catch up in small steps, so none delays the others. An idle watch costs only memory.
 */
public final class Watches implements AutoCloseable {
    private static final long LONGEST_SLEEP_NANOS = 1_000_000_000;
    private static final int STREAMS_PER_ROUND = 1024;
    private static final Duration END_PATIENCE = Duration.ofSeconds(5);

    private final WatchDesk desk;
    private final ProgressClock clock;
    private final FatalHandler fatal;
    private final Doorbell doorbell = new Doorbell();
    private final Queue<WatchStream> noticed = new ConcurrentLinkedQueue<>();
    private final EventCounts events = new EventCounts();
    private final Thread thread;
    private volatile WatchFigures figures = new WatchFigures(0, 0, 0, 0);
    private volatile boolean listening;
    private volatile boolean closed;

    private Watches(Replica replica, Time time, Duration progressInterval, FatalHandler fatal) {
        this.clock = new ProgressClock(time, progressInterval);
        this.desk = new WatchDesk(replica.state().kv(), clock, events, HeapShares.WATCHES);
        this.fatal = fatal;
        this.thread = Thread.ofPlatform().daemon().name("watch").unstarted(this::run);
    }

    /**
 * Starts the thread.
 * @param progressInterval between two progress notifications
 * @param fatal called if a bug stops the thread, since stalled watches must not look idle
 */
    public static Watches start(
            Replica replica, Time time, Duration progressInterval, FatalHandler fatal) {
        var watches = new Watches(replica, time, progressInterval, fatal);
        replica.onPublication(watches::published);
        watches.thread.start();
        return watches;
    }

    /**
 * Opens a stream. The client may send one request, and more as flow control allows.
 */
    public WatchStream open(WatchClient client) {
        return new WatchStream(
                client,
                stream -> {
                    noticed.add(stream);
                    doorbell.ring();
                },
                events);
    }

    /** As of the last round. */
    public WatchFigures figures() {
        return figures;
    }

    /**
 * The events sent since startup, counted once per watch.
 */
    public long sentEvents() {
        return events.sent().sum();
    }

    private void run() {
        try {
            while (!closed) {
                listening = true; // set before reading, so that any later publication signals
                round();
                figures = desk.figures();
                if (noticed.isEmpty() && !desk.hasWork()) {
                    listening = figures.streams() > 0;
                    doorbell.await(clock.nanosLeft(LONGEST_SLEEP_NANOS));
                }
            }
        } catch (RuntimeException e) {
            fatal.failed("the watch thread failed", e);
        }
    }

    /**
 * On the path of every write; without streams the thread is not woken.
 */
    private void published() {
        if (listening) {
            doorbell.ring();
        }
    }

    private void round() {
        desk.tellNews(); // first, so that new watches skip revisions that had no watcher
        for (int i = 0; i < STREAMS_PER_ROUND; i++) {
            var stream = noticed.poll();
            if (stream == null) {
                break;
            }
            stream.looked();
            desk.attend(stream);
        }
        desk.tellNews();
        desk.catchUp();
        desk.answerInquiries();
        desk.tellProgress();
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        doorbell.ring();
        thread.join(END_PATIENCE);
    }
}
