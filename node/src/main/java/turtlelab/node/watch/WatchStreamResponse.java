package turtlelab.node.watch;

import turtlelab.node.state.Rejection;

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

    /** The memory of a queued response without its events. */
    long QUEUED_BYTES = 48;

    /** Why a watch was not created. */
    enum Reason {
        DUPLICATE_ID,
        EMPTY_RANGE,
        /** The memory budget for all clients' watches is exhausted. */
        TOO_MANY
    }

    /** The number of events in this response. */
    default int events() {
        return this instanceof Events(var _, var batch, var _) ? batch.count() : 0;
    }

    /** The estimated bytes that this response retains in a queue. */
    default long estimatedSize() {
        return this instanceof Events(var _, var batch, var _) ? QUEUED_BYTES + batch.estimatedSize() : QUEUED_BYTES;
    }
}
