package turtlelab.node.watch;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one client on one stream. Requests go into a mailbox, from any thread; everything
 * else belongs to the watch thread.
 *
 * <p>Responses go straight to the client while it is ready, otherwise into a bounded queue. When
 * that is full, or the queues of all streams are, a watch lags and reads its events from the history later. So slow
 * clients cost bounded memory.
 */
public final class WatchStream {
    private static final int MAX_WAITING = 4096;
    private static final long MAX_WAITING_BYTES = 1 << 20;

    private final WatchClient client;
    private final Consumer<WatchStream> owner;
    private final WatchEventCounts events;

    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Queue<WatchStreamRequest> mailbox = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    /** The watch whose last response could not be sent. Nothing is sent until it has been canceled. */
    private volatile OptionalLong lostWatch = OptionalLong.empty();

    // Watch thread only.
    final Map<Long, KvWatch> watches = new HashMap<>();
    final CompactedIds compacted = new CompactedIds();
    final SequencedSet<KvWatch> lagging = new LinkedHashSet<>();
    int laggingCount;
    boolean inSyncQueue;
    int progressWatches;
    long progressDue;
    boolean inTimer;

    /** The revision that a pending progress request waits for; 0 for none. */
    long progressRevision;

    private final ArrayDeque<WatchStreamResponse> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private int handledRequests;
    private long nextId;

    /**
     * A stream without watches.
     *
     * @param owner notified, on any thread, when the stream needs processing
     * @param events the counters for all streams
     */
    WatchStream(WatchClient client, Consumer<WatchStream> owner, WatchEventCounts events) {

        this.client = client;
        this.owner = owner;
        this.events = events;
    }

    /** Queues a client's request, within the limit set by {@link WatchClient#requestMore}. */
    public void request(WatchStreamRequest request) {
        mailbox.add(request);
        schedule();
    }

    /** Signals that the client can take more responses. */
    public void ready() {
        schedule();
    }

    /** Reports that a watch's last response was compacted before it was sent. The client must not be ready yet. */
    public void reportCompacted(long watchId) {
        lostWatch = OptionalLong.of(watchId);
    }

    /**
     * Replaces the queued responses of a watch that has lost events with its cancellation. That comes first, so that no
     * progress notification hides the gap.
     *
     * @param cancel ends the watch with an ID, and queues its last response
     */
    void cancelLostWatch(LongConsumer cancel) {
        if (lostWatch.isPresent()) {
            long id = lostWatch.getAsLong();
            if (!skipToCancellation(id)) {
                cancel.accept(id);
                skipToCancellation(id);
            }
            lostWatch = OptionalLong.empty();
        }
    }

    /** Returns false if no cancellation is queued. Responses behind one belong to a new watch with the same ID. */
    private boolean skipToCancellation(long id) {
        for (var queued = waiting.iterator(); queued.hasNext(); ) {
            var response = queued.next();
            if ((response instanceof WatchStreamResponse.Canceled canceled && canceled.id() == id)
                    || (response instanceof WatchStreamResponse.Compacted ended && ended.id() == id)) {
                queued.remove();
                waiting.addFirst(response);
                return true;
            }
            if (response instanceof WatchStreamResponse.Events later && later.id() == id) {
                queued.remove();
                countWaiting(response, -1);
            }
        }
        return false;
    }

    /** Signals that the client has disconnected, which cancels its watches. */
    public void closed() {
        closed = true;
        schedule();
    }

    boolean isClosed() {
        return closed;
    }

    /** Called before processing, so that any later activity schedules the stream again. */
    void clearScheduled() {
        scheduled.set(false);
    }

    /** The oldest request, or null. Once it is answered, the client may send another. */
    @Nullable
    WatchStreamRequest nextRequest() {
        var request = mailbox.poll();
        if (request != null) {
            handledRequests++;
        }
        return request;
    }

    /** Sends or queues events. Returns false if there is no room for them; their watch must lag then. */
    boolean tryRespond(WatchStreamResponse.Events response) {
        if (isWritable()) {
            send(response);
        } else if (canQueue(response.estimatedSize())) {
            enqueue(response);
        } else {
            return false;
        }
        return true;
    }

    private boolean canQueue(long bytes) {
        return waiting.size() < MAX_WAITING
                && waitingBytes < MAX_WAITING_BYTES
                && bytes < events.waitingBytes().available();
    }

    private void countWaiting(WatchStreamResponse response, long sign) {
        waitingBytes += sign * response.estimatedSize();
        events.waitingBytes().add(sign * response.estimatedSize());
        events.waiting().add(sign * response.events());
    }

    /** Whether the queue is empty and the client is ready. */
    boolean isWritable() {
        return waiting.isEmpty() && isClientReady();
    }

    private boolean isClientReady() {
        return client.isReady() && lostWatch.isEmpty();
    }

    /** Sends or queues a response, preserving order. */
    void respond(WatchStreamResponse response) {
        if (isWritable()) {
            send(response);
        } else {
            enqueue(response);
        }
    }

    private void enqueue(WatchStreamResponse response) {
        waiting.add(response);
        countWaiting(response, 1);
    }

    /**
     * Sends queued responses while the client is ready, and allows as many requests as were
     * handled.
     */
    void flush() {
        while (!waiting.isEmpty() && isClientReady()) {
            var response = waiting.remove();
            countWaiting(response, -1);
            send(response);
        }
        if (handledRequests > 0 && (waiting.isEmpty() || canQueue(0))) {
            client.requestMore(handledRequests);
            handledRequests = 0;
        }
    }

    private void send(WatchStreamResponse response) {
        events.sent().add(response.events());
        client.send(response);
    }

    /** Drops the queued responses of a closed stream. */
    void discard() {
        waiting.forEach(response -> countWaiting(response, -1));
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

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            owner.accept(this);
        }
    }
}
