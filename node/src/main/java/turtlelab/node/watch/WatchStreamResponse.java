package turtlelab.node.watch;

import turtlelab.node.state.Rejection;
import turtlelab.node.state.mvcc.KvView.Event;

/** A response on a watch stream. {@code revision} is the store's at that time. */
public sealed interface WatchStreamResponse {
    /** The watch was created; it starts after the revision, or at its requested start. */
    record Created(long id, long revision) implements WatchStreamResponse {}

    /** The watch was not created; the stream stays open. */
    record Refused(Reason reason, long revision) implements WatchStreamResponse {}

    /** The same, for lack of permission. */
    record Forbidden(Rejection rejection, long revision) implements WatchStreamResponse {}

    /** The watch's unsent events up to the batch's revision. */
    record Events(long id, EventBatch batch, boolean fragment) implements WatchStreamResponse {}

    /** All events up to the revision have been sent; {@link #ALL} for every watch of the stream. */
    record Progress(long id, long revision) implements WatchStreamResponse {}

    /** The watch was canceled on request. */
    record Canceled(long id, long revision) implements WatchStreamResponse {}

    /** The watch was canceled because its next revision is compacted. */
    record Compacted(long id, long compactedRevision) implements WatchStreamResponse {}

    /** In place of an id: every watch of the stream. */
    long ALL = -1;

    /** Why a watch was not created. */
    enum Reason {
        DUPLICATE_ID,
        EMPTY_RANGE,
        /** The memory budget for all clients' watches is exhausted. */
        TOO_MANY
    }

    /** The number of events in this response. */
    default int events() {
        return this instanceof Events(var _, var batch, var _) ? batch.events().size() : 0;
    }

    /** The estimated bytes that this response retains. */
    default long estimatedSize() {
        if (!(this instanceof Events(var _, var batch, var _))) {
            return 0;
        }
        long estimatedSize = 0;
        for (Event event : batch.events()) {
            estimatedSize += event.estimatedSize();
        }
        return estimatedSize;
    }
}
