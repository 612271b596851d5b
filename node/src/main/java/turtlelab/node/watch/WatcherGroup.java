package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvView.Event;

/** A list of an index's watches on one range, with the range's pending events. */
final class WatcherGroup {
    final KeyRange range;

    /** Collected by an {@link EventMatcher}; empty between two deliveries. */
    final List<Event> pending = new ArrayList<>(1);

    private @Nullable KvWatch first;

    WatcherGroup(KeyRange range) {
        this.range = range;
    }

    void add(KvWatch watch) {
        watch.group = this;
        watch.prevInGroup = null;
        watch.nextInGroup = first;
        if (first != null) {
            first.prevInGroup = watch;
        }
        first = watch;
    }

    void remove(KvWatch watch) {
        if (watch.prevInGroup == null) {
            first = watch.nextInGroup;
        } else {
            watch.prevInGroup.nextInGroup = watch.nextInGroup;
        }
        if (watch.nextInGroup != null) {
            watch.nextInGroup.prevInGroup = watch.prevInGroup;
        }
        watch.prevInGroup = null;
        watch.nextInGroup = null;
        watch.group = null;
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Visits all watches; the visited one may be removed. */
    void forEach(Consumer<KvWatch> visitor) {
        for (var watch = first; watch != null; ) {
            var next = watch.nextInGroup;
            visitor.accept(watch);
            watch = next;
        }
    }
}
