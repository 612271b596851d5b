package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvView;

/**
 * An index from keys to watches: single keys in a hash map, ranges in an interval tree. Watches of
 * the same range form a group. Not thread-safe.
 */
final class WatchIndex {
    private final Map<Bytes, WatcherGroup> keys = new HashMap<>();
    private final IntervalTree ranges = new IntervalTree();
    private int size;

    void add(KvWatch watch) {
        var range = watch.range;
        var group = range.isSingle()
                ? keys.computeIfAbsent(range.key(), _ -> new WatcherGroup(range))
                : ranges.groupOf(range);
        group.add(watch);
        size++;
    }

    void remove(KvWatch watch) {
        var group = watch.group;
        if (group == null) {
            throw new IllegalStateException("the watch is not indexed");
        }
        group.remove(watch);
        size--;
        if (group.isEmpty()) {
            removeGroup(group.range);
        }
    }

    /** Visits each group whose range contains the key. */
    void find(Bytes key, Consumer<WatcherGroup> visitor) {
        var single = keys.get(key);
        if (single != null) {
            visitor.accept(single);
        }
        ranges.find(key, visitor);
    }

    boolean isWatched(Bytes key) {
        return keys.containsKey(key) || ranges.covers(key);
    }

    /** Whether any watch of an event's key asks for previous values. */
    boolean wantsPrevious(KvView.Event event) {
        var groups = new ArrayList<WatcherGroup>(1);
        find(event.kv().key(), groups::add);
        for (var group : groups) {
            if (group.wantsPrevious()) {
                return true;
            }
        }
        return false;
    }

    int size() {
        return size;
    }

    private void removeGroup(KeyRange range) {
        if (range.isSingle()) {
            keys.remove(range.key());
        } else {
            ranges.remove(range);
        }
    }
}
