package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.KvView.Event;

/**
 * A matcher of history events to the watches of an index. Events that many watches share are
 * collected and encoded once.
 */
final class EventMatcher {
    private final KvView kv;
    private final List<WatcherGroup> matched = new ArrayList<>();

    EventMatcher(KvView kv) {
        this.kv = kv;
    }

    /**
     * Matches a batch of whole revisions.
     *
     * @param sender receives each watch that has events; may remove it from the index
     */
    void deliver(KvView.History history, WatchIndex index, BiConsumer<KvWatch, EventBatch> sender) {
        for (var event : history.events()) {
            index.find(event.kv().key(), group -> collect(group, event));
        }
        for (var group : matched) {
            var groupEvents = new GroupEvents(List.copyOf(group.pending), history.upTo());
            group.pending.clear();
            group.forEach(watch -> {
                var batch = groupEvents.batchFor(watch);
                if (!batch.events().isEmpty()) {
                    sender.accept(watch, batch);
                }
            });
        }
        matched.clear();
    }

    private void collect(WatcherGroup group, Event event) {
        if (group.pending.isEmpty()) {
            matched.add(group);
        }
        group.pending.add(event);
    }

    /** A group's events, in the variants that its watches request. */
    private final class GroupEvents {
        private static final int VARIANTS = 8;

        private final List<Event> events;
        private final long upTo;
        private final @Nullable EventBatch[] variants = new @Nullable EventBatch[VARIANTS];

        GroupEvents(List<Event> events, long upTo) {
            this.events = events;
            this.upTo = upTo;
        }

        EventBatch batchFor(KvWatch watch) {
            var options = watch.options;
            if (watch.next > events.getFirst().kv().modRevision()) {
                return select(options, watch.next);
            }
            var variant = (options.puts() ? 1 : 0) + (options.deletions() ? 2 : 0) + (options.previous() ? 4 : 0);
            var batch = variants[variant];
            if (batch == null) {
                batch = select(options, 0);
                variants[variant] = batch;
            }
            return batch;
        }

        private EventBatch select(WatchStreamRequest.Options options, long from) {
            var selected = new ArrayList<Event>(events.size());
            for (var event : events) {
                var wanted = event.isDeletion() ? options.deletions() : options.puts();
                if (wanted && event.kv().modRevision() >= from) {
                    selected.add(options.previous() ? kv.withPrevious(event) : event);
                }
            }
            return new EventBatch(selected, upTo);
        }
    }
}
