package turtlelab.node.watch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.BiConsumer;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A matcher for one revision whose events do not fit into memory together. One scan notes where each group's events
 * begin and end, and the watches get only those positions.
 */
final class OversizedRevision {
    private final long revision;
    private final Map<WatcherGroup, Positions> byGroup = new LinkedHashMap<>();

    /** The positions of a group's events, by the two kinds that a watch can filter. */
    private record Positions(LongSummaryStatistics puts, LongSummaryStatistics deletions) {}

    OversizedRevision(long revision) {
        this.revision = revision;
    }

    /** Hands a batch to each watch that has events. Returns false if the revision was compacted meanwhile. */
    boolean deliver(KvView kv, WatchIndex index, BiConsumer<KvWatch, EventBatch> sender) {
        long last = PackedRevision.lastOf(revision);
        for (long position = PackedRevision.firstOf(revision); position <= last; ) {
            var page = kv.history(position, last, index::isWatched);
            if (page.isCompacted()) {
                return false;
            }
            page.events().forEach(event -> index.find(event.kv().key(), group -> add(group, event)));
            position = page.next();
        }
        byGroup.forEach((group, positions) -> group.forEach(watch -> send(watch, positions, sender)));
        return true;
    }

    private void add(WatcherGroup group, KvView.Event event) {
        var positions = byGroup.computeIfAbsent(
                group, _ -> new Positions(new LongSummaryStatistics(), new LongSummaryStatistics()));
        (event.isDeletion() ? positions.deletions : positions.puts).accept(event.position());
    }

    private void send(KvWatch watch, Positions positions, BiConsumer<KvWatch, EventBatch> sender) {
        var wanted = new LongSummaryStatistics();
        if (watch.options.puts()) {
            wanted.combine(positions.puts);
        }
        if (watch.options.deletions()) {
            wanted.combine(positions.deletions);
        }
        if (wanted.getCount() > 0 && watch.next <= revision) {
            var span = new EventSpan(watch.range, watch.options, wanted.getMin(), wanted.getMax());
            sender.accept(watch, new EventBatch(span, List.of(), Math.toIntExact(wanted.getCount()), revision));
        }
    }
}
