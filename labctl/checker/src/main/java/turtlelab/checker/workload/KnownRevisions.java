package turtlelab.checker.workload;

import java.util.concurrent.atomic.AtomicLong;

/** The revisions that the clients of a recording know of, and choose from. Thread-safe. */
final class KnownRevisions {

    /** How far from the newest revision a choice may be. */
    private static final int REACH = 100;

    private final long first;
    private final AtomicLong delivered;
    private final AtomicLong compacted = new AtomicLong();

    /** Takes a revision at which the prefix was empty. */
    KnownRevisions(long start) {
        first = start + 1;
        delivered = new AtomicLong(start);
    }

    /** Notes that the history has all changes up to this revision. */
    void noteDelivered(long revision) {
        delivered.accumulateAndGet(revision, Math::max);
    }

    void noteCompacted(long revision) {
        compacted.accumulateAndGet(revision, Math::max);
    }

    long delivered() {
        return delivered.get();
    }

    /** A revision that can be compacted without a gap in the history; 0 if there is none yet. */
    long recent(RecordingClient client) {
        long revision = delivered.get() - client.pick(REACH);
        return revision < first ? 0 : revision;
    }

    /** A recent revision, one at the edge of the last compaction, or a future one. */
    long any(RecordingClient client) {
        long revision = switch (client.pick(6)) {
            case 0 -> compacted.get() - 1;
            case 1, 2 -> compacted.get();
            case 3 -> delivered.get() + 1 + client.pick(REACH);
            default -> recent(client);
        };
        return revision < first ? Math.max(first, recent(client)) : revision;
    }
}
