package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.KvView.Event;

/**
 * A matcher of history events to the watches of an index. Events that many watches share are collected and encoded
 * once.
 */
final class EventMatcher {
    /** Thousands of overlapping ranges match more pairs of range and event than can be listed. */
    private static final int MAX_LISTED_MATCHES = 100_000;

    private final KvView kv;
    private final long maxRevisionBytes;

    EventMatcher(KvView kv, long maxRevisionBytes) {
        this.kv = kv;
        this.maxRevisionBytes = maxRevisionBytes;
    }

    /**
     * Reads and matches one batch of whole revisions.
     *
     * @param sender receives each watch that has events; may remove it from the index
     * @return the last revision of the batch, or empty if its first is compacted
     */
    OptionalLong deliver(long from, long upTo, WatchIndex index, BiConsumer<KvWatch, EventBatch> sender) {
        return switch (HistoryBatch.read(kv, index, from, upTo, maxRevisionBytes)) {
            case HistoryBatch.Loaded batch -> {
                deliver(batch, index, sender);
                yield OptionalLong.of(batch.upTo());
            }
            case HistoryBatch.Oversized(var revision) ->
                new OversizedRevision(revision).deliver(kv, index, sender)
                        ? OptionalLong.of(revision)
                        : OptionalLong.empty();
            case HistoryBatch.Compacted() -> OptionalLong.empty();
        };
    }

    private static void deliver(HistoryBatch.Loaded batch, WatchIndex index, BiConsumer<KvWatch, EventBatch> sender) {
        var matches = new Matches();
        for (var event : batch.events()) {
            index.find(event.kv().key(), group -> matches.add(group, event));
        }
        matches.byGroup.forEach((group, listed) -> {
            var events = matches.count <= MAX_LISTED_MATCHES
                    ? listed
                    : batch.events().stream()
                            .filter(it -> group.range.contains(it.kv().key()))
                            .toList();
            var variants = new GroupEvents(events, batch.upTo(), new HashMap<>());
            group.forEach(watch -> variants.batchFor(watch).ifPresent(it -> sender.accept(watch, it)));
        });
    }

    /** The groups that have events. Their lists are complete only while the count is within the limit. */
    private static final class Matches {
        private final Map<WatcherGroup, List<Event>> byGroup = new LinkedHashMap<>();
        private long count;

        void add(WatcherGroup group, Event event) {
            var events = byGroup.computeIfAbsent(group, _ -> new ArrayList<>(1));
            if (++count <= MAX_LISTED_MATCHES) {
                events.add(event);
            }
        }
    }

    /** A group's events, in the variants that its watches request. */
    private record GroupEvents(
            List<Event> events, long upTo, Map<WatchStreamRequest.Options, Optional<EventBatch>> variants) {
        Optional<EventBatch> batchFor(KvWatch watch) {
            boolean startsWithin = watch.next > events.getFirst().kv().modRevision();
            return startsWithin ? select(watch) : variants.computeIfAbsent(watch.options, _ -> select(watch));
        }

        private Optional<EventBatch> select(KvWatch watch) {
            var selected = new ArrayList<Event>();
            for (var event : events) {
                if (watch.options.accepts(event) && event.kv().modRevision() >= watch.next) {
                    selected.add(watch.options.previous() ? event : event.withoutPrevious());
                }
            }
            if (selected.isEmpty()) {
                return Optional.empty();
            }
            var span = new EventSpan(
                    watch.range,
                    watch.options,
                    selected.getFirst().position(),
                    selected.getLast().position());
            return Optional.of(new EventBatch(span, selected, selected.size(), upTo));
        }
    }
}
