package turtlelab.common.membership.join;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import turtlelab.common.base.Clock;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.client.RetryLoop;

/**
 * A lock that lets one joining node at a time change the membership. It is a key in the cluster,
 * created and removed by compare-and-swap. A lock that stays unchanged for too long is taken over
 * as abandoned; this is timed locally, so clocks need not agree.
 */
final class JoinLock implements AutoCloseable {
    static final String KEY = "_turtlelab/join/lock";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final RemoteKeySpace keys;
    private final JoinJournal journal;
    private final long revision;

    private JoinLock(RemoteKeySpace keys, JoinJournal journal, long revision) {
        this.keys = keys;
        this.journal = journal;
        this.revision = revision;
    }

    /** How long to wait for the lock, and when to consider it abandoned. */
    record Timeouts(Duration maxWait, Duration abandoned) {}

    /** Acquires the lock; empty on timeout. */
    static Optional<JoinLock> acquire(
            GatewayCluster cluster, String name, Timeouts timeouts, Clock clock, JoinJournal journal)
            throws IOException, GatewayException, InterruptedException {
        var keys = new RemoteKeySpace(cluster);
        var retries = RetryLoop.ofTransientErrors(clock);
        var begin = clock.nanos();
        var own = name + " " + UUID.randomUUID();
        var seen = new RemoteKeySpace.Item(KEY, "", -1, -1, 0, 0);
        var seenSince = begin;
        while (true) {
            var taken = retries.retry(_ -> keys.putIfAt(KEY, 0, own));
            if (taken.isPresent()) {
                return Optional.of(new JoinLock(keys, journal, taken.get()));
            }
            var held = retries.retry(_ -> keys.get(KEY));
            if (held.filter(it -> it.value().equals(own)).isPresent()) { // the response was lost
                return Optional.of(new JoinLock(keys, journal, held.get().modified()));
            }
            if (held.isPresent() && held.get().modified() != seen.modified()) {
                seen = held.get();
                seenSince = clock.nanos();
                journal.note("another node, %s, is joining: waiting".formatted(joiner(seen)));
            }
            if (held.isPresent() && clock.since(seenSince).compareTo(timeouts.abandoned()) >= 0) {
                var left = seen.modified();
                var stolen = retries.retry(_ -> keys.putIfAt(KEY, left, own));
                if (stolen.isPresent()) {
                    journal.warn("the join of %s was abandoned: taken over".formatted(joiner(seen)));
                    return Optional.of(new JoinLock(keys, journal, stolen.get()));
                }
            }
            if (clock.since(begin).compareTo(timeouts.maxWait()) >= 0) {
                return Optional.empty();
            }
            clock.pause(POLL_INTERVAL);
        }
    }

    private static String joiner(RemoteKeySpace.Item held) {
        return held.value().replaceFirst(" .*", "");
    }

    /** Releases the lock if this node still holds it. */
    @Override
    public void close() {
        try {
            keys.deleteIfAt(KEY, revision);
        } catch (IOException | GatewayException e) {
            journal.warn("the lock %s stays until another node takes it over: %s".formatted(KEY, e.getMessage()));
        }
    }
}
