package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.RunTimeline;

/**
 * A checker of locks. By revision, a client that acquires a lock or makes a fenced write has the
 * first key in its queue. By time, it holds the lock alone for as long as its lease is guaranteed.
 */
final class MutualExclusionChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.LOCKS);
    private final RevisionModel model;
    private final Map<String, LockQueue> queues = new TreeMap<>();
    private final Map<String, Integer> grants = new HashMap<>();
    private Optional<Counterexample> fenced = Optional.empty();

    private record Holder(long lease, long from, int line) {}

    private static final class LockQueue {
        final SequencedMap<String, RevisionModel.Entry> keys = new LinkedHashMap<>();

        /** The first key at each revision where it may have changed. */
        final NavigableMap<Long, RevisionModel.Entry> heads = new TreeMap<>();

        final List<Holder> holders = new ArrayList<>();
    }

    /** Requires a complete model. */
    MutualExclusionChecker(RevisionModel model) {
        this.model = model;
        for (var entry : model.entries()) {
            var key = entry.change.key();
            if (OpRequest.isLockKey(key)) {
                var queue = queueOf(key);
                if (entry.change.deletes()) {
                    queue.keys.remove(key);
                } else {
                    queue.keys.putIfAbsent(key, entry);
                }
                queue.heads.put(
                        entry.revision(),
                        queue.keys.isEmpty() ? entry : queue.keys.firstEntry().getValue());
            }
        }
    }

    private LockQueue queueOf(String key) {
        return queues.computeIfAbsent(key.substring(0, key.lastIndexOf('/')), _ -> new LockQueue());
    }

    void accept(HistoryLine.Operation operation, int line) {
        var request = operation.request();
        var reply = operation.reply();
        if (!reply.succeeded() || reply.revision() > model.lastRevision()) {
            return;
        }
        if (request.verb() == OpRequest.Type.LOCK) {
            var key = request.lockKey();
            collector.countCase();
            grants.put(key, line);
            queueOf(key).holders.add(new Holder(request.lease(), operation.until(), line));
            checkFirst(key, reply.revision(), line);
        }
        for (var guard : request.guards()) {
            var grant = grants.get(guard.key());
            if (grant != null && reply.wrote()) {
                checkFirst(guard.key(), reply.revision(), line);
            } else if (grant != null && fenced.isEmpty()) {
                fenced = Optional.of(fenced(guard.key(), grant, line));
            }
        }
    }

    private void checkFirst(String key, long revision, int line) {
        var own = model.last(key, revision).orElse(null);
        var first = queueOf(key).heads.floorEntry(revision);
        if (own == null || first == null) {
            collector.violation(
                    AnomalyKind.LOCK_OUT_OF_TURN,
                    "%s acquired the lock without a key in its queue.".formatted(key),
                    line);
        } else if (own.change.deletes()) {
            collector.violation(
                    AnomalyKind.LOCK_WITHOUT_LEASE,
                    "%s acquired the lock at revision %d, but its lease and key had ended at %d."
                            .formatted(key, revision, own.revision()),
                    own.line,
                    line);
        } else if (!key.endsWith("/" + Long.toHexString(own.change.lease()))) {
            collector.violation(
                    AnomalyKind.LOCK_WITHOUT_LEASE,
                    "%s acquired the lock, but its key is not attached to its lease.".formatted(key),
                    own.line,
                    line);
        } else if (!first.getValue().change.key().equals(key)) {
            var holder = first.getValue().change.key();
            collector.violation(
                    AnomalyKind.LOCK_OUT_OF_TURN,
                    "At revision %d %s had the lock, while %s still held it.".formatted(revision, key, holder),
                    grants.getOrDefault(holder, first.getValue().line),
                    line);
        }
    }

    private Counterexample fenced(String key, int grant, int line) {
        int loss = model.last(key, Long.MAX_VALUE).map(it -> it.line).orElse(grant);
        return new Counterexample(
                AnomalyKind.FENCED_WRITE,
                "A client believed that it held the lock, but its lease had expired."
                        + " Only the fencing token, a comparison on the lock's key, stopped its write.",
                List.of(grant, loss, line));
    }

    private void checkOneAtATime(List<Holder> holders, LeaseModel leases) {
        holders.sort(Comparator.comparingLong(Holder::from));
        Holder longest = null;
        for (var holder : holders) {
            long until = heldUntil(holder, leases);
            long other = longest == null ? 0 : heldUntil(longest, leases);
            if (longest != null && holder.from() < Math.min(until, other)) {
                collector.violation(
                        AnomalyKind.TWO_LOCK_HOLDERS,
                        "At %s two clients held one lock, with the valid leases %x and %x."
                                .formatted(RunTimeline.seconds(holder.from()), longest.lease(), holder.lease()),
                        leases.lease(longest.lease())
                                .validUntil(Long.MAX_VALUE)
                                .orElseThrow()
                                .line(),
                        longest.line(),
                        holder.line());
            }
            longest = until > other ? holder : longest;
        }
    }

    private static long heldUntil(Holder holder, LeaseModel leases) {
        var lease = leases.lease(holder.lease());
        return Math.min(
                lease.revokeSentAt(),
                lease.validUntil(Long.MAX_VALUE).map(LeaseLifetime.Evidence::at).orElse(0L));
    }

    CheckResult result(LeaseModel leases, Consumer<Counterexample> onAllowed) {
        queues.values().forEach(it -> checkOneAtATime(it.holders, leases));
        fenced.ifPresent(onAllowed);
        return collector.result("holders");
    }
}
