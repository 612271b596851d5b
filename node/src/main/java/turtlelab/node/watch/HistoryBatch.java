package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.List;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.KvView.Event;
import turtlelab.node.state.mvcc.index.PackedRevision;

/** The next events that the watches of an index want. A batch covers whole revisions, and at least one. */
sealed interface HistoryBatch {
    /** A batch ends with the revision in which its events and their previous values reach this size. */
    long BATCH_BYTES = 256 * 1024;

    int MAX_REVISIONS = 4096;

    /** Events in memory, with their previous values if any watch of their key wants them. */
    record Loaded(List<Event> events, long upTo) implements HistoryBatch {}

    /** One revision whose events are too large to be in memory together. */
    record Oversized(long revision) implements HistoryBatch {}

    /** The first revision is compacted. */
    record Compacted() implements HistoryBatch {}

    /** Reads the batch that begins at a revision. */
    static HistoryBatch read(KvView kv, WatchIndex index, long from, long upTo, long maxRevisionBytes) {
        long first = Math.max(from, 0);
        long last = Math.min(upTo, first + MAX_REVISIONS - 1);
        var events = new ArrayList<Event>();
        long bytes = 0;
        for (long position = PackedRevision.firstOf(first); position <= PackedRevision.lastOf(last); ) {
            var page = kv.history(position, PackedRevision.lastOf(last), index::isWatched);
            if (page.isCompacted()) {
                return new Compacted();
            }
            for (var event : page.events()) {
                long revision = event.kv().modRevision();
                if (revision > last) {
                    break;
                }
                events.add(index.wantsPrevious(event) ? kv.withPrevious(event) : event);
                bytes += events.getLast().estimatedSize();
                if (bytes > maxRevisionBytes) {
                    events.removeIf(it -> it.kv().modRevision() == revision);
                    return events.isEmpty() ? new Oversized(revision) : new Loaded(events, revision - 1);
                }
                if (bytes > BATCH_BYTES) {
                    last = revision;
                }
            }
            position = page.next();
        }
        return new Loaded(events, last);
    }
}
