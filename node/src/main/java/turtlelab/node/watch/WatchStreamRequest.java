package turtlelab.node.watch;

import turtlelab.node.state.Rejection;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvView;

/** A client's request on a watch stream. */
public sealed interface WatchStreamRequest {
    /**
     * Watch a range.
     *
     * @param start the first revision to send; 0 for the next one
     * @param id the watch's id on this stream; 0 to have one assigned
     */
    record Create(KeyRange range, long start, long id, Options options) implements WatchStreamRequest {}

    /**
     * An unauthorized create request. It is answered in order, since clients match responses by
     * order.
     */
    record Forbidden(Rejection rejection) implements WatchStreamRequest {}

    /** Cancel a watch. */
    record Cancel(long id) implements WatchStreamRequest {}

    /** An empty request, or one of a type that only later versions know. */
    record Empty() implements WatchStreamRequest {}

    /** Report the stream's revision as soon as all its watches are synced. */
    record Progress() implements WatchStreamRequest {}

    /**
     * A watch's options.
     *
     * @param fragment large responses may be split within a revision
     * @param progress send periodic progress notifications while idle
     */
    record Options(boolean puts, boolean deletions, boolean previous, boolean fragment, boolean progress) {
        /** All events, without previous values. */
        public static final Options ALL = new Options(true, true, false, false, false);

        /** Whether an event passes the filters. */
        boolean accepts(KvView.Event event) {
            return event.isDeletion() ? deletions : puts;
        }
    }
}
