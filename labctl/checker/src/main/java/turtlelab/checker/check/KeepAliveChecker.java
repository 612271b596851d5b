package turtlelab.checker.check;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.RunTimeline;

/**
 * A checker that no lease expires while its keepalive waits at a leader that serves other requests.
 * Followers are exempt: etcd's forward one keepalive at a time.
 */
final class KeepAliveChecker {
    /** The leader must have served a grant within each such interval of the wait. */
    private static final long SLOT = TimeUnit.SECONDS.toNanos(1);

    private static final int MIN_SLOTS = 2;

    private final NavigableMap<Long, String> leaders = new TreeMap<>();

    /** For each member, when its acknowledged grants ended, by their start. */
    private final Map<String, NavigableMap<Long, Long>> grants = new HashMap<>();

    private final Map<Integer, HistoryLine.Operation> tooLate = new TreeMap<>();

    void accept(HistoryLine.Leader leader) {
        leaders.put(leader.at(), leader.member());
    }

    void accept(HistoryLine.Operation operation, int line) {
        if (!operation.reply().succeeded()) {
            return;
        }
        var verb = operation.request().verb();
        if (verb == OpRequest.Type.GRANT) {
            grantsAt(operation.member()).merge(operation.at(), operation.until(), Math::min);
        } else if (verb == OpRequest.Type.KEEPALIVE
                && operation.reply().ttl() <= 0
                && operation.until() - operation.at() >= MIN_SLOTS * SLOT) {
            tooLate.put(line, operation);
        }
    }

    void check(LeaseModel leases, ViolationCollector violations) {
        for (var entry : tooLate.entrySet()) {
            var keepAlive = entry.getValue();
            var lease = leases.lease(keepAlive.request().lease());
            var valid = lease.validUntil(keepAlive.at()).orElse(null);
            if (valid != null
                    && valid.at() <= keepAlive.until()
                    && keepAlive.until() < lease.revokeSentAt()
                    && isAtLeader(keepAlive)
                    && servedGrants(keepAlive, valid.at())) {
                var text = ("Lease %x expired although its keepalive was sent %s earlier to the leader,"
                                + " which served other requests meanwhile.")
                        .formatted(lease.id, RunTimeline.seconds(valid.at() - keepAlive.at()));
                violations.violation(AnomalyKind.LATE_KEEPALIVE, text, valid.line(), entry.getKey());
            }
        }
    }

    private boolean isAtLeader(HistoryLine.Operation keepAlive) {
        var leader = leaders.floorEntry(keepAlive.until());
        return leader != null
                && leader.getKey() <= keepAlive.at()
                && leader.getValue().equals(keepAlive.member());
    }

    private boolean servedGrants(HistoryLine.Operation keepAlive, long until) {
        long slots = (until - keepAlive.at()) / SLOT;
        return slots >= MIN_SLOTS
                && LongStream.range(0, slots)
                        .map(slot -> keepAlive.at() + slot * SLOT)
                        .allMatch(from -> grantsAt(keepAlive.member()).subMap(from, from + SLOT).values().stream()
                                .anyMatch(end -> end <= from + SLOT));
    }

    private NavigableMap<Long, Long> grantsAt(String member) {
        return grants.computeIfAbsent(member, _ -> new TreeMap<>());
    }
}
