package turtlelab.node.watch;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one client on one stream. Requests go into a mailbox, from any thread; everything else belongs to the watch thread. <p>Responses go straight to the client while it is ready, otherwise into a bounded queue. When that is full a watch lags, and reads its events from the history later. So a slow client costs bounded memory.
 */
public final class WatchStream {
    private static final int MOST_WAITING = 4096;
    private static final long MOST_WAITING_BYTES = 1 << 20;

    private final WatchClient client;
    private final Consumer<WatchStream> owner;
    private final EventCounts events;
    private final AtomicBoolean noticed = new AtomicBoolean();
    private final Queue<StreamRequest> mailbox = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    // Watch thread only.
    final Map<Long, Watch> watches = new HashMap<>();
    final CompactedIds compacted = new CompactedIds();
    final ArrayDeque<Watch> lagging = new ArrayDeque<>();
    int laggards;
    boolean inRow;
    int progressWatches;
    long progressDue;
    boolean inClock;

    /**
 * The revision that a pending progress request waits for; 0 for none.
 */
    long inquiry;

    private final ArrayDeque<WatchAnswer> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private int unasked;
    private long nextId;

    /**
 * A stream without watches.
 * @param owner notified, on any thread, when the stream needs processing
 * @param events the counters for all streams
 */
    WatchStream(WatchClient client, Consumer<WatchStream> owner, EventCounts events) {
        this.client = client;
        this.owner = owner;
        this.events = events;
    }

    /**
 * Queues a client's request, within the limit set by {@link WatchClient#ask}.
 */
    public void request(StreamRequest request) {
        mailbox.add(request);
        notice();
    }

    /**
 * Signals that the client can take more responses.
 */
    public void ready() {
        notice();
    }

    /**
 * Signals that the client has disconnected, which cancels its watches.
 */
    public void closed() {
        closed = true;
        notice();
    }

    boolean isClosed() {
        return closed;
    }

    /**
 * Called before processing, so that any later activity schedules the stream again.
 */
    void looked() {
        noticed.set(false);
    }

    /**
 * The oldest request, or null. Once it is answered, the client may send another.
 */
    @Nullable StreamRequest nextRequest() {
        var request = mailbox.poll();
        if (request != null) {
            unasked++;
        }
        return request;
    }

    /**
 * Whether another response can be queued; if not, a watch must lag.
 */
    boolean hasRoom() {
        return waiting.size() < MOST_WAITING && waitingBytes < MOST_WAITING_BYTES;
    }

    /**
 * Whether the queue is empty and the client is ready.
 */
    boolean isFree() {
        return waiting.isEmpty() && client.isReady();
    }

    /**
 * Sends or queues a response, preserving order.
 */
    void tell(WatchAnswer answer) {
        if (isFree()) {
            send(answer);
        } else {
            waiting.add(answer);
            waitingBytes += answer.weight();
            events.waiting().add(answer.events());
        }
    }

    /**
 * Sends queued responses while the client is ready, and allows as many requests as were handled.
 */
    void flush() {
        while (!waiting.isEmpty() && client.isReady()) {
            var answer = waiting.remove();
            waitingBytes -= answer.weight();
            events.waiting().add(-answer.events());
            send(answer);
        }
        if (unasked > 0 && hasRoom()) {
            client.ask(unasked);
            unasked = 0;
        }
    }

    private void send(WatchAnswer answer) {
        events.sent().add(answer.events());
        client.send(answer);
    }

    /**
 * Drops the queued responses of a closed stream.
 */
    void discard() {
        waiting.forEach(answer -> events.waiting().add(-answer.events()));
        waiting.clear();
        lagging.clear();
    }

    boolean isTaken(long id) {
        return watches.containsKey(id) || compacted.contains(id);
    }

    long freeId() {
        while (isTaken(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void notice() {
        if (noticed.compareAndSet(false, true)) {
            owner.accept(this);
        }
    }
}
