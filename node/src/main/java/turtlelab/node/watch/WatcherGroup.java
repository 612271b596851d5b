package turtlelab.node.watch;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.mvcc.KeyRange;

/** A list of an index's watches on one range. */
final class WatcherGroup {
    final KeyRange range;

    private @Nullable KvWatch first;
    private int watchesWithPrevious;

    WatcherGroup(KeyRange range) {
        this.range = range;
    }

    void add(KvWatch watch) {
        watchesWithPrevious += watch.options.previous() ? 1 : 0;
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
        watchesWithPrevious -= watch.options.previous() ? 1 : 0;
    }

    boolean wantsPrevious() {
        return watchesWithPrevious > 0;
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
