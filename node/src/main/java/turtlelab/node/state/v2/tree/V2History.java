package turtlelab.node.state.v2.tree;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.HeapShares;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Memory;
import turtlelab.node.state.v2.V2Result;
import turtlelab.node.state.v2.V2Result.Event;
import turtlelab.node.state.v2.V2Result.Node;
import turtlelab.node.state.v2.V2Store;
import turtlelab.node.state.v2.V2WatchFilter;
import turtlelab.node.state.v2.V2WatchResult;

/**
 * A ring buffer of the newest v2 changes, one slot per index, at most a thousand as in etcd. It is
 * saved with the tree, so a member serves past events after a restart or snapshot too.
 *
 * <p>The apply thread writes; any thread reads through a {@link View}. Slots are immutable and hold
 * their index, so a reader detects an overwritten one.
 */
public final class V2History {
    /** etcd's bound. */
    public static final int MAX_EVENTS = 1000;

    /** turtled's own limit on the memory for all keys and values. */
    public static final long MAX_BYTES = HeapShares.V2_HISTORY;

    private final @Nullable Slot[] ring = new @Nullable Slot[MAX_EVENTS];
    private long oldest = 1;
    private long newest;
    private long heapBytes;
    private long unsavedBytes;
    private long savedOldest = 1;
    private long savedNewest;

    /** An index and what happened at it; null for what does not concern keys, such as members. */
    private record Slot(long index, @Nullable Event event, long bytes) {
        Slot(long index, @Nullable Event event) {
            this(index, event, event == null ? 0 : bytesOf(event.node()) + bytesOf(event.previous()));
        }

        private static long bytesOf(@Nullable Node node) {
            if (node == null) {
                return 0;
            }
            var value = node.value();
            return V2Memory.ofText(node.key()) + (value == null ? 0 : V2Memory.ofText(value));
        }
    }

    /**
     * Loads the last saved history.
     *
     * @param index the tree's index
     */
    public static V2History load(V2Store store, long index) {
        var history = new V2History();
        history.newest = index;
        history.oldest = index + 1;
        store.forEach((key, value) -> {
            long at = key.asByteBuffer().getLong();
            history.oldest = Math.min(history.oldest, at);
            history.put(new Slot(at, value.isEmpty() ? null : V2EventCodec.decode(value)));
        });
        history.savedOldest = history.oldest;
        history.savedNewest = index;
        return history;
    }

    /** Notes what happened at the next index. */
    public void add(Event event) {
        append(new Slot(newest + 1, event));
    }

    /** Skips an index that was not used for a key. */
    public void skip() {
        append(new Slot(newest + 1, null));
    }

    /** What it holds now, for readers on any thread. */
    public View view() {
        return new View(this, oldest, newest);
    }

    /** Writes what is new since the last call, and drops what is no longer held. */
    public void save(V2Store store) {
        for (long gone = savedOldest; gone < oldest && gone <= savedNewest; gone++) {
            store.remove(key(gone));
        }
        for (long at = Math.max(oldest, savedNewest + 1); at <= newest; at++) {
            var slot = slot(at);
            var event = slot == null ? null : slot.event;
            store.put(key(at), event == null ? Bytes.EMPTY : V2EventCodec.encode(event));
        }
        savedOldest = oldest;
        savedNewest = newest;
        unsavedBytes = 0;
    }

    long heapBytes() {
        return heapBytes;
    }

    long unsavedBytes() {
        return unsavedBytes;
    }

    private void append(Slot slot) {
        newest = slot.index;
        while (newest - oldest >= MAX_EVENTS || heapBytes + slot.bytes > MAX_BYTES) {
            if (oldest == newest) {
                break; // One event is always kept.
            }
            var dropped = slot(oldest);
            ring[Math.floorMod(oldest++, MAX_EVENTS)] = null; // frees its values
            heapBytes -= dropped == null ? 0 : dropped.bytes;
        }
        put(slot);
        unsavedBytes += slot.bytes;
    }

    private void put(Slot slot) {
        ring[Math.floorMod(slot.index, MAX_EVENTS)] = slot;
        heapBytes += slot.bytes;
    }

    /** Null when it was never written or has been dropped. */
    private @Nullable Slot slot(long index) {
        var slot = ring[Math.floorMod(index, MAX_EVENTS)];
        return slot != null && slot.index == index ? slot : null;
    }

    private static Bytes key(long index) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(index).array());
    }

    /**
     * A view of the history up to a fixed index. Its oldest events may be gone by the time it is
     * read.
     */
    public record View(V2History history, long oldest, long newest) {
        /** See {@link turtlelab.node.state.v2.V2View#next}. */
        public V2WatchResult next(V2WatchFilter filter, long from) {
            if (from < oldest) {
                return cleared(oldest, from);
            }
            for (long at = from; at <= newest; at++) {
                var slot = history.slot(at);
                if (slot == null) {
                    return cleared(at + 1, from);
                }
                if (slot.event != null && filter.test(slot.event)) {
                    return new V2WatchResult.Found(slot.event);
                }
            }
            return new V2WatchResult.UpToDate(newest);
        }

        private V2WatchResult cleared(long first, long requested) {
            var cause = "the requested history has been cleared [" + first + "/" + requested + "]";
            return new V2WatchResult.Cleared(new V2Result.Error(V2Code.EVENT_CLEARED, cause, newest));
        }
    }
}
