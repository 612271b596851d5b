package turtlelab.features.process;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.Set;
import turtlelab.api.WatchResponse;
import turtlelab.etcdctl.v3.watch.ResumingWatch;

/** A counter of a watch's events, which checks their order as they arrive and keeps none. Thread-safe. */
public final class WatchTally implements ResumingWatch.Sink {
    /** The keys of the latest revision. The puts of one transaction share a revision. */
    private final Set<ByteString> keys = new HashSet<>();

    private long revision;
    private long count;
    private String violation = "";
    private String endReason = "";
    private boolean isCompacted;

    @Override
    public synchronized void accept(WatchResponse response, String cancelReason) {
        for (var event : response.getEventsList()) {
            add(event.getKv().getKey(), event.getKv().getModRevision());
        }
        isCompacted |= response.getCompactRevision() != 0;
        endReason = cancelReason;
    }

    private void add(ByteString key, long modified) {
        count++;
        if (modified > revision) {
            revision = modified;
            keys.clear();
        }
        if (modified < revision) {
            violation = "the revisions are out of order: %d came after %d".formatted(modified, revision);
        } else if (!keys.add(key)) {
            violation = "the event for %s at revision %d came twice".formatted(key.toStringUtf8(), modified);
        }
    }

    /**
     * Whether exactly this many events have arrived.
     *
     * @throws AssertionError if one was repeated or out of order, or if the watch has ended with fewer
     */
    public synchronized boolean hasReceived(long expected) {
        if (!violation.isEmpty()) {
            throw new AssertionError(violation);
        }
        if (count < expected && !endReason.isEmpty()) {
            throw new AssertionError("the watch ended after %d of %d events: %s".formatted(count, expected, endReason));
        }
        return count == expected;
    }

    /** Whether the cluster has cancelled the watch because its revision is compacted. */
    public synchronized boolean isCompacted() {
        return isCompacted;
    }
}
