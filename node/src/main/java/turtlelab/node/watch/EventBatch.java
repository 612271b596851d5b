package turtlelab.node.watch;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.mvcc.KvView.Event;

/**
 * A batch of events that covers whole revisions. Watches that receive the same events share it and
 * its encoding, which is computed once. Watch thread.
 */
public final class EventBatch {
    private final List<Event> events;
    private final long revision;
    private byte @Nullable [] wire;

    EventBatch(List<Event> events, long revision) {
        this.events = events;
        this.revision = revision;
    }

    /** In revision order; read-only. */
    public List<Event> events() {
        return events;
    }

    /** After this batch a watch has received everything up to this revision. */
    public long revision() {
        return revision;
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
