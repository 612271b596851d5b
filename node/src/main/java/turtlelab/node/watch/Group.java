package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.kv.KeyRange;
import turtlelab.node.state.kv.KvView.Event;

/**
 * A list of an index's watches on one range, with the range's pending events.
 */
final class Group {
    final KeyRange range;

    /**
 * Collected by an {@link Delivery}; empty between two deliveries.
 */
    final List<Event> news = new ArrayList<>(1);

    private @Nullable Watch first;

    Group(KeyRange range) {
        this.range = range;
    }

    void add(Watch watch) {
        watch.group = this;
        watch.before = null;
        watch.behind = first;
        if (first != null) {
            first.before = watch;
        }
        first = watch;
    }

    void remove(Watch watch) {
        if (watch.before == null) {
            first = watch.behind;
        } else {
            watch.before.behind = watch.behind;
        }
        if (watch.behind != null) {
            watch.behind.before = watch.before;
        }
        watch.before = null;
        watch.behind = null;
        watch.group = null;
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Visits all watches; the visited one may be removed. */
    void forEach(Consumer<Watch> visitor) {
        for (var watch = first; watch != null; ) {
            var next = watch.behind;
            visitor.accept(watch);
            watch = next;
        }
    }
}
