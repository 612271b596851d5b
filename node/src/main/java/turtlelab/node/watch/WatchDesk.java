package turtlelab.node.watch;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.node.state.kv.KvView;

/**
 * A dispatcher that creates and cancels this member's watches and sends them their events. It has no thread of its own; {@link Watches} drives it.
 */
final class WatchDesk implements CatchUp.Outcome {
    private final KvView kv;
    private final WatchIndex index = new WatchIndex();
    private final Delivery delivery;
    private final CatchUp catchUp;
    private final ProgressClock clock;
    private final Set<WatchStream> streams = new HashSet<>();
    private final List<WatchStream> inquiring = new ArrayList<>();
    private final EventCounts events;
    private final long mostBytes;
    private int watches;

    /**
 * The bytes in use of the memory budget for watches.
 */
    private long bytes;

    /**
 * Synced watches have received everything up to this revision.
 */
    private long told;

    /**
 * Creates a dispatcher without streams.
 * @param events the counters for all streams
 * @param mostBytes the memory budget for watches
 */
    WatchDesk(KvView kv, ProgressClock clock, EventCounts events, long mostBytes) {
        this.mostBytes = mostBytes;
        this.kv = kv;
        this.clock = clock;
        this.events = events;
        this.delivery = new Delivery(kv);
        this.catchUp = new CatchUp(kv, delivery);
        this.told = kv.revision();
    }

    /**
 * Handles a stream's pending requests and state changes.
 */
    void attend(WatchStream stream) {
        if (stream.isClosed()) {
            close(stream);
            return;
        }
        streams.add(stream);
        stream.flush();
        for (var request = stream.nextRequest(); request != null; request = stream.nextRequest()) {
            switch (request) {
                case StreamRequest.Create wanted -> create(stream, wanted);
                case StreamRequest.Cancel(var id) -> cancel(stream, id);
                case StreamRequest.Progress() -> inquire(stream);
                case StreamRequest.Forbidden(var why) ->
                        stream.tell(new WatchAnswer.Forbidden(why, kv.revision()));
                case StreamRequest.Nothing() -> {}
            }
        }
        stream.flush();
        catchUp.consider(stream);
    }

    /**
 * Sends a bounded batch of newly published events.
 */
    void tellNews() {
        var newest = kv.revision();
        if (index.size() == 0) {
            told = newest;
            return;
        }
        if (told >= newest) {
            return;
        }
        var history = kv.history(told + 1, newest, index::concerns);
        if (history.isCompacted()) {
            skipTo(kv.compactedRevision());
        } else {
            delivery.deliver(history, index, this::tell);
            told = history.upTo();
        }
    }

    /**
 * Advances lagging watches by one bounded step.
 */
    void catchUp() {
        catchUp.step(told, this);
    }

    /**
 * Answers the progress requests of streams that have caught up.
 */
    void answerInquiries() {
        inquiring.removeIf(
                stream -> {
                    if (stream.isClosed()) {
                        return true;
                    }
                    if (stream.laggards > 0 || told < stream.inquiry) {
                        return false;
                    }
                    stream.inquiry = 0;
                    stream.tell(new WatchAnswer.Progress(WatchAnswer.ALL, told));
                    return true;
                });
    }

    /**
 * Sends progress notifications to the idle watches of streams that are due.
 */
    void tellProgress() {
        clock.strike(this::tellProgress);
    }

    boolean hasWork() {
        return catchUp.hasWork() || (index.size() > 0 && told < kv.revision());
    }

    WatchFigures figures() {
        return new WatchFigures(watches, streams.size(), catchUp.lagging(), events.waiting().sum());
    }

    @Override
    public void upToDate(Watch watch) {
        index.add(watch);
    }

    @Override
    public void compacted(Watch watch) {
        end(watch);
        weighed(watch.stream.compacted, ids -> ids.add(watch.id));
        watch.stream.tell(new WatchAnswer.Compacted(watch.id, kv.compactedRevision()));
    }

    /**
 * A negative start means "from now on", unless there has been a compaction.
 */
    private boolean isFromNowOn(long start) {
        return start == 0 || (start < 0 && kv.compactedRevision() <= 0);
    }

    private void create(WatchStream stream, StreamRequest.Create wanted) {
        var revision = kv.revision();
        if (wanted.range().isEmpty()) {
            refuse(stream, WatchAnswer.Reason.EMPTY_RANGE, revision);
            return;
        }
        if (wanted.id() != 0 && stream.isTaken(wanted.id())) {
            refuse(stream, WatchAnswer.Reason.DUPLICATE_ID, revision);
            return;
        }
        if (bytes + Watch.weight(wanted.range()) > mostBytes) {
            refuse(stream, WatchAnswer.Reason.TOO_MANY, revision);
            return;
        }
        var id = wanted.id() == 0 ? stream.freeId() : wanted.id();
        var next = isFromNowOn(wanted.start()) ? revision + 1 : wanted.start();
        var watch = new Watch(stream, id, wanted, next);
        stream.watches.put(id, watch);
        count(watch, 1);
        stream.tell(new WatchAnswer.Created(id, revision));
        if (watch.options.progress()) {
            stream.progressWatches++;
            clock.add(stream);
        }
        if (next > told) {
            index.add(watch);
        } else {
            catchUp.add(watch);
        }
    }

    private static void refuse(WatchStream stream, WatchAnswer.Reason reason, long revision) {
        stream.tell(new WatchAnswer.Refused(reason, revision));
    }

    private void cancel(WatchStream stream, long id) {
        if (!stream.isTaken(id)) {
            return;
        }
        var watch = stream.watches.get(id);
        if (watch == null) {
            weighed(stream.compacted, ids -> ids.remove(id));
        } else {
            leave(watch);
            end(watch);
        }
        stream.tell(new WatchAnswer.Canceled(id, kv.revision()));
    }

    private void weighed(CompactedIds ids, Consumer<CompactedIds> change) {
        bytes -= ids.weight();
        change.accept(ids);
        bytes += ids.weight();
    }

    /**
 * Pending progress requests are coalesced.
 */
    private void inquire(WatchStream stream) {
        if (stream.inquiry == 0) {
            inquiring.add(stream);
        }
        stream.inquiry = kv.revision();
    }

    private void close(WatchStream stream) {
        for (var watch : stream.watches.values()) {
            leave(watch);
            count(watch, -1);
        }
        stream.watches.clear();
        weighed(stream.compacted, CompactedIds::clear);
        stream.discard();
        stream.progressWatches = 0;
        streams.remove(stream);
    }

    private void count(Watch watch, int one) {
        watches += one;
        bytes += one * Watch.weight(watch.range);
    }

    private void leave(Watch watch) {
        if (watch.lagging) {
            catchUp.remove(watch);
        } else {
            index.remove(watch);
        }
    }

    private void end(Watch watch) {
        watch.stream.watches.remove(watch.id);
        count(watch, -1);
        if (watch.options.progress()) {
            watch.stream.progressWatches--;
        }
    }

    private void tell(Watch watch, Batch batch) {
        if (watch.stream.hasRoom()) {
            watch.tell(batch);
        } else {
            index.remove(watch);
            watch.next = batch.events().getFirst().kv().modRevision();
            catchUp.add(watch);
        }
    }

    /**
 * Skips compacted revisions, after a snapshot install or a very long pause.
 */
    private void skipTo(long compacted) {
        for (var stream : List.copyOf(streams)) {
            for (var watch : List.copyOf(stream.watches.values())) {
                if (!watch.lagging && Math.max(watch.next, told + 1) < compacted) {
                    index.remove(watch);
                    compacted(watch);
                }
            }
        }
        told = compacted - 1;
    }

    private void tellProgress(WatchStream stream) {
        for (var watch : stream.watches.values()) {
            if (watch.options.progress()) {
                if (watch.quiet && !watch.lagging && stream.isFree()) {
                    stream.tell(new WatchAnswer.Progress(watch.id, told));
                }
                watch.quiet = true;
            }
        }
    }
}
