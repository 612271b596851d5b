package turtlelab.node.watch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import turtlelab.node.state.kv.KvView;

/**
 * A round-robin queue of lagging watches, which catch up from the history in bounded steps. Each step starts at the next watch's revision and also serves others that start within the same batch. Only streams whose clients are ready are queued. Watch thread.
 */
final class CatchUp {
    private static final int WATCHES_PER_STEP = 512;

    private final KvView kv;
    private final Delivery delivery;
    private final ArrayDeque<WatchStream> row = new ArrayDeque<>();
    private int lagging;

    /**
 * A listener for watches that stop lagging.
 */
    interface Outcome {
        /**
 * The watch has caught up.
 */
        void upToDate(Watch watch);

        /**
 * The watch's next revision is compacted.
 */
        void compacted(Watch watch);
    }

    CatchUp(KvView kv, Delivery delivery) {
        this.kv = kv;
        this.delivery = delivery;
    }

    /**
 * Adds a watch, which catches up from its next revision.
 */
    void add(Watch watch) {
        watch.lagging = true;
        watch.stream.lagging.add(watch);
        watch.stream.laggards++;
        lagging++;
        consider(watch.stream);
    }

    /**
 * Marks a watch as not lagging; it is dropped from its stream's queue lazily.
 */
    void remove(Watch watch) {
        watch.lagging = false;
        watch.stream.laggards--;
        lagging--;
    }

    /**
 * Queues the stream if it has lagging watches and is writable.
 */
    void consider(WatchStream stream) {
        if (!stream.inRow && !stream.lagging.isEmpty() && stream.isFree()) {
            stream.inRow = true;
            row.add(stream);
        }
    }

    int lagging() {
        return lagging;
    }

    boolean hasWork() {
        return !row.isEmpty();
    }

    /**
 * One bounded step.
 * @param told the revision that synced watches have reached
 */
    void step(long told, Outcome outcome) {
        var streams = new ArrayList<WatchStream>();
        var watches = take(streams);
        if (!watches.isEmpty()) {
            read(watches, told);
            watches.forEach(watch -> settle(watch, told, outcome));
        }
        streams.forEach(this::consider);
    }

    /**
 * The next queued watches that can share a step; always includes the first.
 */
    private List<Watch> take(List<WatchStream> streams) {
        var taken = new ArrayList<Watch>();
        for (int looks = 0; looks < WATCHES_PER_STEP && !row.isEmpty(); ) {
            var stream = row.remove();
            stream.inRow = false;
            streams.add(stream);
            for (int left = stream.lagging.size(); left > 0 && looks < WATCHES_PER_STEP; left--) {
                looks++;
                var watch = stream.lagging.remove();
                if (!watch.lagging) {
                    continue;
                }
                if (taken.isEmpty() || watch.next >= taken.getFirst().next) {
                    taken.add(watch);
                } else {
                    stream.lagging.add(watch);
                }
            }
        }
        return taken;
    }

    /**
 * Sends one batch of history to the watches, and advances them.
 */
    private void read(List<Watch> watches, long told) {
        var index = new WatchIndex();
        watches.forEach(index::add);
        var history = kv.history(watches.getFirst().next, told, index::concerns);
        if (!history.isCompacted()) {
            var full = new HashSet<Watch>();
            delivery.deliver(
                    history,
                    index,
                    (watch, batch) -> {
                        if (watch.stream.hasRoom()) {
                            watch.tell(batch);
                        } else {
                            full.add(watch);
                        }
                    });
            for (var watch : watches) {
                if (!full.contains(watch)) {
                    watch.next = Math.max(watch.next, history.upTo() + 1);
                }
            }
        }
        watches.forEach(index::remove);
    }

    private void settle(Watch watch, long told, Outcome outcome) {
        if (watch.next > told) {
            remove(watch);
            outcome.upToDate(watch);
        } else if (watch.next < kv.compactedRevision()) {
            remove(watch);
            outcome.compacted(watch);
        } else {
            watch.stream.lagging.add(watch);
        }
    }
}
