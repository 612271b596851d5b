package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A dispatcher that creates and cancels this member's watches and sends them their events. It has
 * no thread of its own; {@link WatchHub} drives it.
 */
final class WatchDispatcher implements UnsyncedWatchers.Listener {
    private final KvView kv;
    private final WatchIndex index = new WatchIndex();
    private final EventMatcher matcher;
    private final UnsyncedWatchers unsynced;
    private final ProgressTimer timer;
    private final Set<WatchStream> streams = new HashSet<>();
    private final List<WatchStream> awaitingProgress = new ArrayList<>();
    private final WatchEventCounts events;
    private final HeapAccount memory;
    private int watches;

    /** Synced watches have received everything up to this revision. */
    private long syncedTo;

    /**
     * Creates a dispatcher without streams.
     *
     * @param events the counters for all streams
     */
    WatchDispatcher(KvView kv, ProgressTimer timer, WatchEventCounts events, WatchLimits limits) {
        this.memory = HeapTotal.OF_PROCESS.openAccount(limits.watchBytes());
        this.kv = kv;
        this.timer = timer;
        this.events = events;
        this.matcher = new EventMatcher(kv, limits.revisionBytes());
        this.unsynced = new UnsyncedWatchers(kv, matcher);
        this.syncedTo = kv.revision();
    }

    /** Handles a stream's pending requests and state changes. */
    void process(WatchStream stream) {
        if (stream.isClosed()) {
            close(stream);
            return;
        }
        streams.add(stream);
        stream.cancelLostWatch(id -> {
            var watch = Objects.requireNonNull(stream.watches.get(id));
            unindex(watch);
            compacted(watch);
        });
        stream.flush();
        for (var request = stream.nextRequest(); request != null; request = stream.nextRequest()) {
            switch (request) {
                case WatchStreamRequest.Create wanted -> create(stream, wanted);
                case WatchStreamRequest.Cancel(var id) -> cancel(stream, id);
                case WatchStreamRequest.Progress() -> requestProgress(stream);
                case WatchStreamRequest.Forbidden(var rejection) ->
                    stream.respond(new WatchStreamResponse.Forbidden(rejection, kv.revision()));
                case WatchStreamRequest.Empty() -> {}
            }
        }
        stream.flush();
        unsynced.schedule(stream);
    }

    /** Sends a bounded batch of newly published events. As in etcd, a compaction never cancels a synced watch. */
    void sendNewEvents() {
        sendNextBatch();
        kv.retainHistoryFrom(watches == 0 ? Long.MAX_VALUE : syncedTo + 1);
    }

    private void sendNextBatch() {
        var newest = kv.revision();
        if (index.size() == 0) {
            syncedTo = newest;
            return;
        }
        if (syncedTo >= newest) {
            return;
        }
        var reached = matcher.deliver(syncedTo + 1, newest, index, this::send);
        if (reached.isPresent()) {
            syncedTo = reached.getAsLong();
        } else {
            skipTo(kv.compactedRevision());
        }
    }

    /** Advances lagging watches by one bounded step. */
    void syncLagging() {
        unsynced.step(syncedTo, this);
    }

    /** Answers the progress requests of streams that have caught up. */
    void sendRequestedProgress() {
        awaitingProgress.removeIf(stream -> stream.isClosed() || trySendProgress(stream));
    }

    /** A client resumes from a notified revision, so none may precede a watch's start. */
    private boolean trySendProgress(WatchStream stream) {
        if (stream.laggingCount > 0 || syncedTo < stream.progressRevision) {
            return false;
        }
        long start =
                stream.watches.values().stream().mapToLong(it -> it.next).max().orElse(0);
        if (start - 1 <= syncedTo) {
            stream.respond(new WatchStreamResponse.Progress(WatchStreamResponse.ALL, syncedTo));
        } else if (start - 1 <= kv.revision()) {
            return false;
        }
        stream.progressRevision = 0;
        return true;
    }

    /** Sends progress notifications to the idle watches of streams that are due. */
    void notifyProgress() {
        timer.fireDue(this::notifyProgress);
    }

    /** Releases the memory of all streams, since the process may outlive this member. */
    void closeStreams() {
        List.copyOf(streams).forEach(this::close);
        kv.retainHistoryFrom(Long.MAX_VALUE);
    }

    boolean hasWork() {
        return unsynced.hasWork() || (index.size() > 0 && syncedTo < kv.revision());
    }

    WatchStats stats() {
        return new WatchStats(
                watches, streams.size(), unsynced.lagging(), events.waiting().sum());
    }

    @Override
    public void synced(KvWatch watch) {
        index.add(watch);
    }

    @Override
    public void compacted(KvWatch watch) {
        unregister(watch);
        updateIds(watch.stream.compacted, ids -> ids.add(watch.id));
        watch.stream.respond(new WatchStreamResponse.Compacted(watch.id, kv.compactedRevision()));
    }

    /** A negative start means "from now on", unless there has been a compaction. */
    private boolean isFromNowOn(long start) {
        return start == 0 || (start < 0 && kv.compactedRevision() <= 0);
    }

    private void create(WatchStream stream, WatchStreamRequest.Create wanted) {
        var revision = kv.revision();
        if (wanted.range().isEmpty()) {
            refuse(stream, WatchStreamResponse.Reason.EMPTY_RANGE, revision);
            return;
        }
        if (wanted.id() != 0 && stream.isTaken(wanted.id())) {
            refuse(stream, WatchStreamResponse.Reason.DUPLICATE_ID, revision);
            return;
        }
        if (KvWatch.estimatedSize(wanted.range()) > memory.available()) {
            refuse(stream, WatchStreamResponse.Reason.TOO_MANY, revision);
            return;
        }
        var id = wanted.id() == 0 ? stream.freeId() : wanted.id();
        var next = isFromNowOn(wanted.start()) ? revision + 1 : wanted.start();
        var watch = new KvWatch(stream, id, wanted, next);
        stream.watches.put(id, watch);
        count(watch, 1);
        stream.respond(new WatchStreamResponse.Created(id, revision));
        if (watch.options.progress()) {
            stream.progressWatches++;
            timer.add(stream);
        }
        if (next > syncedTo && next < kv.compactedRevision()) {
            compacted(watch);
        } else if (next > syncedTo) {
            index.add(watch);
        } else {
            unsynced.add(watch);
        }
    }

    private static void refuse(WatchStream stream, WatchStreamResponse.Reason reason, long revision) {
        stream.respond(new WatchStreamResponse.Refused(reason, revision));
    }

    private void cancel(WatchStream stream, long id) {
        if (!stream.isTaken(id)) {
            return;
        }
        var watch = stream.watches.get(id);
        if (watch == null) {
            updateIds(stream.compacted, ids -> ids.remove(id));
        } else {
            unindex(watch);
            unregister(watch);
        }
        stream.respond(new WatchStreamResponse.Canceled(id, kv.revision()));
    }

    private void updateIds(CompactedIds ids, Consumer<CompactedIds> change) {
        memory.release(ids.estimatedSize());
        change.accept(ids);
        memory.add(ids.estimatedSize());
    }

    /** Pending progress requests are coalesced. */
    private void requestProgress(WatchStream stream) {
        if (stream.progressRevision == 0) {
            awaitingProgress.add(stream);
        }
        stream.progressRevision = kv.revision();
    }

    private void close(WatchStream stream) {
        for (var watch : stream.watches.values()) {
            unindex(watch);
            count(watch, -1);
        }
        stream.watches.clear();
        updateIds(stream.compacted, CompactedIds::clear);
        stream.discard();
        stream.progressWatches = 0;
        timer.remove(stream);
        streams.remove(stream);
    }

    private void count(KvWatch watch, int delta) {
        watches += delta;
        memory.add(delta * KvWatch.estimatedSize(watch.range));
    }

    private void unindex(KvWatch watch) {
        if (watch.lagging) {
            unsynced.remove(watch);
        } else {
            index.remove(watch);
        }
    }

    private void unregister(KvWatch watch) {
        watch.stream.watches.remove(watch.id);
        count(watch, -1);
        if (watch.options.progress()) {
            watch.stream.progressWatches--;
        }
    }

    private void send(KvWatch watch, EventBatch batch) {
        if (!watch.trySend(batch)) {
            index.remove(watch);
            watch.next = PackedRevision.mainOf(batch.span().first());
            unsynced.add(watch);
        }
    }

    /** Skips compacted revisions, after a snapshot install. */
    private void skipTo(long compacted) {
        for (var stream : List.copyOf(streams)) {
            for (var watch : List.copyOf(stream.watches.values())) {
                if (!watch.lagging && Math.max(watch.next, syncedTo + 1) < compacted) {
                    index.remove(watch);
                    compacted(watch);
                }
            }
        }
        syncedTo = compacted - 1;
    }

    private void notifyProgress(WatchStream stream) {
        for (var watch : stream.watches.values()) {
            if (watch.options.progress()) {
                if (watch.idle && !watch.lagging && watch.next - 1 <= syncedTo && stream.isWritable()) {
                    stream.respond(new WatchStreamResponse.Progress(watch.id, syncedTo));
                }
                watch.idle = true;
            }
        }
    }
}
