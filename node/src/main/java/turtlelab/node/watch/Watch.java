package turtlelab.node.watch;

import org.jspecify.annotations.Nullable;
import turtlelab.node.state.kv.KeyRange;

/**
 * A cursor over the history of a key range. It is either synced, and found through the index when its keys change, or lagging, and reads from the history. Watch thread only. Kept small because there may be a hundred thousand, nearly all idle.
 */
final class Watch {
    /**
 * Including its entries in its stream and in an index.
 */
    private static final long FIXED_BYTES = 400;

    final WatchStream stream;
    final KeyRange range;
    final long id;
    final StreamRequest.Options options;

    /**
 * While lagging, the first revision not yet sent. While synced, the first revision it wants, which may be in the future.
 */
    long next;

    boolean lagging;

    /**
 * Whether it has received nothing since the last progress notification.
 */
    boolean quiet = true;

    /** Its group in the index of watches, or null while it is not indexed. */
    @Nullable Group group;

    @Nullable Watch before;
    @Nullable Watch behind;

    Watch(WatchStream stream, long id, StreamRequest.Create wanted, long next) {
        this.stream = stream;
        this.range = wanted.range();
        this.id = id;
        this.options = wanted.options();
        this.next = next;
    }

    /** About how much memory a watch of this range takes, in bytes. */
    static long weight(KeyRange range) {
        return FIXED_BYTES + range.key().length() + range.end().length();
    }

    void tell(Batch batch) {
        quiet = false;
        stream.tell(new WatchAnswer.Events(id, batch, options.fragment()));
    }
}
