package turtlelab.node.watch;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.mvcc.KvView.Event;

/**
 * A watch's events of whole revisions. Watches that receive the same events share the batch and its encoding, which is
 * computed once. The batch of an oversized revision holds only a reference to the history. Watch thread.
 */
public final class EventBatch {
    private final EventSpan span;
    private final List<Event> events;
    private final int count;
    private final long revision;
    private final long estimatedSize;
    private byte @Nullable [] wire;

    EventBatch(EventSpan span, List<Event> events, int count, long revision) {
        this.span = span;
        this.events = events;
        this.count = count;
        this.revision = revision;
        long bytes = span.range().key().length() + (long) span.range().end().length();
        for (var event : events) {
            bytes += event.estimatedSize();
        }
        this.estimatedSize = bytes;
    }

    /** Where the events are in the history. */
    public EventSpan span() {
        return span;
    }

    /** Whether the events are in memory. */
    public boolean isLoaded() {
        return !events.isEmpty();
    }

    /** The loaded events in revision order; read-only. */
    public List<Event> events() {
        return events;
    }

    public int count() {
        return count;
    }

    /** After this batch a watch has received everything up to this revision. */
    public long revision() {
        return revision;
    }

    /** About how much memory the batch takes without its encoding, in bytes. */
    public long estimatedSize() {
        return estimatedSize;
    }

    /** The wire encoding, computed on first use. */
    public byte[] wire(Function<EventBatch, byte[]> writer) {
        var encoded = wire;
        if (encoded == null) {
            encoded = writer.apply(this);
            wire = encoded;
        }
        return encoded;
    }
}
