package turtlelab.node.watch;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.replica.Replica;

/**
 * The owner of this member's watches and of the {@code watch} thread. The thread sleeps until
 * revisions are published or a client sends a request; it then reads the new history once and
 * notifies the matching watches. In between, lagging watches catch up in small steps, so none
 * delays the others. An idle watch costs only memory.
 */
public final class WatchHub implements AutoCloseable {
    private static final long MAX_SLEEP_NANOS = 1_000_000_000;
    private static final int STREAMS_PER_ROUND = 1024;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final WatchDispatcher dispatcher;
    private final ProgressTimer timer;
    private final FatalHandler fatal;
    private final WakeupSignal wakeup = new WakeupSignal();
    private final Queue<WatchStream> scheduled = new ConcurrentLinkedQueue<>();
    private final WatchEventCounts events = new WatchEventCounts(WatchLimits.OF_HEAP);
    private final Thread thread;
    private volatile WatchStats stats = new WatchStats(0, 0, 0, 0);
    private volatile boolean listening;
    private volatile boolean closed;

    private WatchHub(Replica replica, TimeSource time, Duration progressInterval, FatalHandler fatal) {
        this.timer = new ProgressTimer(time, progressInterval);
        this.dispatcher = new WatchDispatcher(replica.state().kv(), timer, events, WatchLimits.OF_HEAP);
        this.fatal = fatal;
        this.thread = Thread.ofPlatform().daemon().name("watch").unstarted(this::run);
    }

    /**
     * Starts the thread.
     *
     * @param progressInterval between two progress notifications
     * @param fatal called if a bug stops the thread, since stalled watches must not look idle
     */
    public static WatchHub start(Replica replica, TimeSource time, Duration progressInterval, FatalHandler fatal) {
        var watchHub = new WatchHub(replica, time, progressInterval, fatal);
        replica.onPublication(watchHub::published);
        watchHub.thread.start();
        return watchHub;
    }

    /** Opens a stream. The client may send one request, and more as flow control allows. */
    public WatchStream open(WatchClient client) {
        return new WatchStream(
                client,
                stream -> {
                    scheduled.add(stream);
                    wakeup.signal();
                },
                events);
    }

    /** As of the last round. */
    public WatchStats stats() {
        return stats;
    }

    /** The events sent since startup, counted once per watch. */
    public long sentEvents() {
        return events.sent().sum();
    }

    private void run() {
        try {
            while (!closed) {
                listening = true; // set before reading, so that any later publication signals
                round();
                stats = dispatcher.stats();
                if (scheduled.isEmpty() && !dispatcher.hasWork()) {
                    listening = stats.streams() > 0;
                    wakeup.await(timer.nanosLeft(MAX_SLEEP_NANOS));
                }
            }
            dispatcher.closeStreams();
        } catch (RuntimeException e) {
            fatal.failed("the watch thread failed", e);
        }
    }

    /** On the path of every write; without streams the thread is not woken. */
    private void published() {
        if (listening) {
            wakeup.signal();
        }
    }

    private void round() {
        dispatcher.sendNewEvents(); // first, so that new watches skip revisions that had no watcher
        for (int i = 0; i < STREAMS_PER_ROUND; i++) {
            var stream = scheduled.poll();
            if (stream == null) {
                break;
            }
            stream.clearScheduled();
            dispatcher.process(stream);
        }
        dispatcher.sendNewEvents();
        dispatcher.syncLagging();
        dispatcher.sendRequestedProgress();
        dispatcher.notifyProgress();
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        wakeup.signal();
        thread.join(STOP_TIMEOUT);
    }
}
