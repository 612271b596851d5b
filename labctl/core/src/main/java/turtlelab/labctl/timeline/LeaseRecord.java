package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.TrafficEvent;

/**
 * A lease of a process that the process has not revoked.
 *
 * @param renewal its grant or its latest keepalive
 * @param deletions some of the keys that it lost last since then
 * @param goneAt when it was first found to be gone
 */
record LeaseRecord(ClientCall renewal, List<KeyChange> deletions, Optional<Duration> goneAt) {
    /** The cluster renews a lease a moment before the relay delivers the response. */
    private static final Duration TOLERANCE = Duration.ofSeconds(1);

    private static final int MAX_DELETIONS = 4;

    long id() {
        return renewal.event().lease().id();
    }

    boolean mayHaveExpiredAt(Duration time) {
        return time.minus(renewal.at()).plus(TOLERANCE).toSeconds()
                >= renewal.event().lease().ttl();
    }

    /** Whether it is gone, and nothing shows that it ended before its TTL, as by another client's revocation. */
    boolean hasExpired() {
        return goneAt.isPresent() && mayHaveExpiredAt(endedAt());
    }

    Duration endedAt() {
        return deletions.isEmpty() ? goneAt.orElseThrow() : deletions.getLast().at();
    }

    /** Whether the process relied on it. Candidates of an election often abandon leases that they never use. */
    boolean wasUsed() {
        return !deletions.isEmpty() || renewal.is(TrafficEvent.Kind.LEASE_RENEWED);
    }

    /** A lease's end deletes its keys at one revision, so deletions at an earlier one were requests. */
    LeaseRecord withDeletion(KeyChange deletion) {
        var together = deletions.stream().filter(it -> it.revision() == deletion.revision());
        return new LeaseRecord(
                renewal,
                Stream.concat(together, Stream.of(deletion))
                        .limit(MAX_DELETIONS)
                        .toList(),
                goneAt);
    }

    LeaseRecord foundGone(Duration at) {
        return new LeaseRecord(renewal, deletions, goneAt.or(() -> Optional.of(at)));
    }
}
