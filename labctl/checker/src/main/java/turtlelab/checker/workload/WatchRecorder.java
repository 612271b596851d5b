package turtlelab.checker.workload;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.ObservedChange;

/** A recorder of one member's watch events (resuming the watch repeatedly), role and KV hash. */
final class WatchRecorder {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final CheckClient member;
    private final HistorySink sink;
    private final AtomicLong revision;
    private boolean resumes;

    /** Records the events after this revision. */
    WatchRecorder(CheckClient member, HistorySink sink, long revision) {
        this.member = member;
        this.sink = sink;
        this.revision = new AtomicLong(revision);
    }

    void watchOnce() throws InterruptedException {
        member.watch(revision.get() + 1, this::recordEvents);
        resumes = true;
        sink.pause(POLL_INTERVAL);
    }

    private void recordEvents(List<ObservedChange> changes) {
        if (resumes) {
            sink.write(new HistoryLine.Resumed(member.name(), sink.now(), revision.get() + 1));
            resumes = false;
        }
        sink.write(new HistoryLine.Events(member.name(), sink.now(), changes));
        revision.accumulateAndGet(changes.getLast().revision(), Math::max);
    }

    void pollRole() throws InterruptedException {
        member.leaderTerm().ifPresent(term -> sink.recordLeader(member.name(), term));
        sink.pause(POLL_INTERVAL);
    }

    /** The last revision that the watch delivered. */
    long revision() {
        return revision.get();
    }

    /** Records the member's hash, and returns whether it was available. */
    boolean recordHash(long upTo) {
        var hash = member.hash(upTo);
        hash.ifPresent(
                it ->
                        sink.write(
                                new HistoryLine.Hash(
                                        member.name(),
                                        sink.now(),
                                        it.compacted(),
                                        upTo,
                                        it.hash())));
        return hash.isPresent();
    }
}
