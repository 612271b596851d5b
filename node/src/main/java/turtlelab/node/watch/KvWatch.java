package turtlelab.node.watch;

import org.jspecify.annotations.Nullable;
import turtlelab.node.state.mvcc.KeyRange;

/**
 * A cursor over the history of a key range. It is either synced, and found through the index when
 * its keys change, or lagging, and reads from the history. Watch thread only. Kept small because
 * there may be a hundred thousand, nearly all idle.
 */
final class KvWatch {
    /** Including its entries in its stream and in an index. */
    private static final long FIXED_BYTES = 400;

    final WatchStream stream;
    final KeyRange range;
    final long id;
    final WatchStreamRequest.Options options;

    /**
     * While lagging, the first revision not yet sent. While synced, the first revision it wants,
     * which may be in the future.
     */
    long next;

    boolean lagging;

    /** Whether it has received nothing since the last progress notification. */
    boolean idle = true;

    /** Its group in the index of watches, or null while it is not indexed. */
    @Nullable
    WatcherGroup group;

    @Nullable
    KvWatch prevInGroup;

    @Nullable
    KvWatch nextInGroup;

    KvWatch(WatchStream stream, long id, WatchStreamRequest.Create request, long next) {
        this.stream = stream;
        this.range = request.range();
        this.id = id;
        this.options = request.options();
        this.next = next;
    }

    /** About how much memory a watch of this range takes, in bytes. */
    static long estimatedSize(KeyRange range) {
        return FIXED_BYTES + range.key().length() + range.end().length();
    }

    /** Returns false if its stream has no room for the batch. */
    boolean trySend(EventBatch batch) {
        boolean isAccepted = stream.tryRespond(new WatchStreamResponse.Events(id, batch, options.fragment()));
        if (isAccepted) {
            idle = false;
        }
        return isAccepted;
    }
}
