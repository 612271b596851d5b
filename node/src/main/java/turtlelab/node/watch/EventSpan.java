package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvView.Event;
import turtlelab.node.state.mvcc.PinnedVersions;

/**
 * A reference to a watch's events in the history, from which they can be read again in pieces. Any thread.
 *
 * @param first the position of the first event
 * @param last the position of the last event
 */
public record EventSpan(KeyRange range, WatchStreamRequest.Options options, long first, long last) {
    private static final long PIECE_BYTES = 256 * 1024;

    /**
     * Reads the next events from a position on.
     *
     * @param addPrevious is called for each of them in order, if the watch wants previous values
     */
    public List<Event> read(PinnedVersions versions, long from, UnaryOperator<Event> addPrevious) {
        var events = new ArrayList<Event>();
        long bytes = 0;
        for (long position = from; position <= last && events.isEmpty(); ) {
            var page = versions.history(position, last, range::contains);

            for (var event : page.events()) {
                if (bytes < PIECE_BYTES && options.accepts(event)) {
                    events.add(options.previous() ? addPrevious.apply(event) : event);
                    bytes += events.getLast().estimatedSize();
                }
            }
            position = page.next();
        }
        return events;
    }
}
