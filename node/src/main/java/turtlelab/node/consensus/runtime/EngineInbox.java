package turtlelab.node.consensus.runtime;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.node.base.HeapLimit;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.engine.EngineEvent;

/**
 * The engine thread's event queue, bounded in bytes. Requests are rejected first, then peer
 * messages. Events from the engine's own threads are always accepted, since the work submitted to
 * them is bounded.
 */
final class EngineInbox {
    private static final long REQUEST_BYTES = HeapLimit.part(16, 16 << 20);
    private static final long MESSAGE_BYTES = HeapLimit.part(8, 48 << 20);
    private static final long OVERHEAD_BYTES = 128;

    private final WakingQueue<EngineEvent> queue;
    private final AtomicLong bytes = new AtomicLong();

    /**
     * @param waitStrategy how the engine thread waits while the inbox is empty
     */
    EngineInbox(WaitStrategy waitStrategy) {
        queue = new WakingQueue<>(waitStrategy);
    }

    /** Queues a request; false if the inbox is full. */
    boolean offerRequest(EngineEvent event) {
        return offer(event, REQUEST_BYTES);
    }

    /** Queues a peer message; false if it must be dropped. */
    boolean offerMessage(EngineEvent event) {
        return offer(event, MESSAGE_BYTES);
    }

    void post(EngineEvent event) {
        bytes.addAndGet(weight(event));
        queue.add(event);
    }

    void wake() {
        queue.wake();
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    void drain(List<EngineEvent> into, int max) {
        queue.drain(into, max);
        long drained = 0;
        for (var event : into) {
            drained += weight(event);
        }
        bytes.addAndGet(-drained);
    }

    void await(long nanos) {
        queue.await(nanos);
    }

    private boolean offer(EngineEvent event, long limit) {
        if (bytes.get() >= limit) {
            return false;
        }
        post(event);
        return true;
    }

    private static long weight(EngineEvent event) {
        if (event instanceof EngineEvent.Propose propose) {
            return OVERHEAD_BYTES + propose.command().length();
        }
        return event instanceof EngineEvent.Arrived(var message) ? weight(message) : OVERHEAD_BYTES;
    }

    private static long weight(RaftMessage message) {
        long weight = OVERHEAD_BYTES;
        if (message instanceof RaftMessage.AppendEntries append) {
            for (var entry : append.entries()) {
                weight += entry.size();
            }
        } else if (message instanceof RaftMessage.ForwardedCommands forwarded) {
            for (var command : forwarded.commands()) {
                weight += command.length();
            }
        } else if (message instanceof RaftMessage.SnapshotChunk chunk) {
            weight += chunk.data().length();
        }
        return weight;
    }
}
