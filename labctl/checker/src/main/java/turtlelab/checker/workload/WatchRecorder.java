package turtlelab.checker.workload;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.client.WatchSpec;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.history.OpRequest;
import turtlelab.common.base.Deadline;

/** A recorder of one member's watch events (resuming the watch repeatedly), role and KV hash. */
final class WatchRecorder {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration WATCH_LENGTH = Duration.ofSeconds(3);

    private final CheckClient member;
    private final HistorySink sink;
    private final KnownRevisions known;
    private final AtomicLong revision;
    private boolean resumes;

    /** Records the events after this revision. */
    WatchRecorder(CheckClient member, HistorySink sink, KnownRevisions known, long revision) {
        this.member = member;
        this.sink = sink;
        this.known = known;
        this.revision = new AtomicLong(revision);
    }

    void watchOnce() throws InterruptedException {
        var spec = new WatchSpec("", revision.get() + 1, WatchSpec.Mode.PLAIN, WATCH_LENGTH);
        member.watch(spec, (_, reply) -> {
            if (reply.compacted() > 0) {
                skipTo(reply.compacted());
            } else if (!reply.changes().isEmpty()) {
                recordEvents(reply.changes());
            }
            return reply.compacted() == 0;
        });
        resumes = true;
        sink.pause(POLL_INTERVAL);
    }

    /** Skips only what another watch has recorded: a gap in the history would look like a loss. */
    private void skipTo(long compacted) {
        if (compacted - 1 <= known.delivered()) {
            sink.write(new HistoryLine.Skipped(member.name(), sink.now(), revision.get() + 1, compacted));
            revision.accumulateAndGet(compacted - 1, Math::max);
        }
    }

    private void recordEvents(List<ObservedChange> changes) {
        if (resumes) {
            sink.write(new HistoryLine.Resumed(member.name(), sink.now(), revision.get() + 1));
            resumes = false;
        }
        sink.write(new HistoryLine.Events(member.name(), sink.now(), changes));
        known.noteDelivered(revision.accumulateAndGet(changes.getLast().revision(), Math::max));
    }

    void pollRole() throws InterruptedException {
        member.leaderTerm().ifPresent(term -> sink.recordLeader(member.name(), term));
        sink.pause(POLL_INTERVAL);
    }

    /** The last revision that the watch delivered. */
    long revision() {
        return revision.get();
    }

    /** Waits until the watch has delivered this revision, and records the member's hash. */
    void catchUp(long last, Deadline deadline) throws InterruptedException {
        if (revision.get() < last) {
            var found = new RecordingClient(member, sink, new SplittableRandom(0))
                    .send(OpRequest.get(HistoryRecorder.LAST_KEY));
            if (found.succeeded() && found.revision() < last) {
                var _ = recordHash(found.revision()); // it has diverged, and will never get there
                return;
            }
        }
        deadline.await(POLL_INTERVAL, () -> revision.get() >= last && recordHash(last));
    }

    private boolean recordHash(long upTo) {
        var hash = member.hash(upTo);
        hash.ifPresent(
                it -> sink.write(new HistoryLine.Hash(member.name(), sink.now(), it.compacted(), upTo, it.hash())));
        return hash.isPresent();
    }
}
