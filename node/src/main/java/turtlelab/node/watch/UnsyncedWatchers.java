package turtlelab.node.watch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import turtlelab.node.state.mvcc.KvView;

/**
 * A round-robin queue of lagging watches, which catch up from the history in bounded steps. Each
 * step starts at the next watch's revision and also serves others that start within the same batch.
 * Only streams whose clients are ready are queued. Watch thread.
 */
final class UnsyncedWatchers {
    private static final int WATCHES_PER_STEP = 512;

    private final KvView kv;
    private final EventMatcher matcher;
    private final ArrayDeque<WatchStream> queue = new ArrayDeque<>();
    private int lagging;

    /** A listener for watches that stop lagging. */
    interface Listener {
        /** The watch has caught up. */
        void synced(KvWatch watch);

        /** The watch's next revision is compacted. */
        void compacted(KvWatch watch);
    }

    UnsyncedWatchers(KvView kv, EventMatcher matcher) {
        this.kv = kv;
        this.matcher = matcher;
    }

    /** Adds a watch, which catches up from its next revision. */
    void add(KvWatch watch) {
        watch.lagging = true;
        watch.stream.lagging.add(watch);
        watch.stream.laggingCount++;
        lagging++;
        schedule(watch.stream);
    }

    /** Marks a watch as not lagging. */
    void remove(KvWatch watch) {
        watch.lagging = false;
        watch.stream.lagging.remove(watch);
        watch.stream.laggingCount--;
        lagging--;
    }

    /** Queues the stream if it has lagging watches and is writable. */
    void schedule(WatchStream stream) {
        if (!stream.inSyncQueue && !stream.lagging.isEmpty() && stream.isWritable()) {
            stream.inSyncQueue = true;
            queue.add(stream);
        }
    }

    int lagging() {
        return lagging;
    }

    boolean hasWork() {
        return !queue.isEmpty();
    }

    /**
     * One bounded step.
     *
     * @param syncedTo the revision that synced watches have reached
     */
    void step(long syncedTo, Listener listener) {
        var streams = new ArrayList<WatchStream>();
        var watches = take(streams);
        if (!watches.isEmpty()) {
            read(watches, syncedTo);
            watches.forEach(watch -> finishOrRequeue(watch, syncedTo, listener));
        }
        streams.forEach(this::schedule);
    }

    /** The next queued watches that can share a step; always includes the first. */
    private List<KvWatch> take(List<WatchStream> streams) {
        var taken = new ArrayList<KvWatch>();
        for (int visited = 0; visited < WATCHES_PER_STEP && !queue.isEmpty(); ) {
            var stream = queue.remove();
            stream.inSyncQueue = false;
            streams.add(stream);
            for (int left = stream.lagging.size(); left > 0 && visited < WATCHES_PER_STEP; left--) {
                visited++;
                var watch = stream.lagging.removeFirst();
                if (taken.isEmpty() || watch.next >= taken.getFirst().next) {
                    taken.add(watch);
                } else {
                    stream.lagging.add(watch);
                }
            }
        }
        return taken;
    }

    /** Sends one batch of history to the watches, and advances them. */
    private void read(List<KvWatch> watches, long syncedTo) {
        if (Math.max(watches.getFirst().next, 0) < kv.compactedRevision()) {
            return; // The history may still have these events, but only for synced watches.
        }
        var index = new WatchIndex();
        watches.forEach(index::add);
        var full = new HashSet<KvWatch>();
        var reached = matcher.deliver(watches.getFirst().next, syncedTo, index, (watch, batch) -> {
            if (!watch.trySend(batch)) {
                full.add(watch);
            }
        });
        for (var watch : watches) {
            if (reached.isPresent() && !full.contains(watch)) {
                watch.next = Math.max(watch.next, reached.getAsLong() + 1);
            }
        }
        watches.forEach(index::remove);
    }

    private void finishOrRequeue(KvWatch watch, long syncedTo, Listener listener) {
        if (watch.next > syncedTo) {
            remove(watch);
            listener.synced(watch);
        } else if (watch.next < kv.compactedRevision()) {
            remove(watch);
            listener.compacted(watch);
        } else {
            watch.stream.lagging.add(watch);
        }
    }
}
