package turtlelab.checker.check;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.RunTimeline;

/**
 * A checker that no lease expires before its last granted TTL. Time runs from sending the request
 * to observing the expiry, so a slow network or recorder cannot cause a false violation.
 */
final class LeaseTtlChecker {

    private final Map<Long, Grant> grants = new HashMap<>();
    private final Map<Long, Long> revoked = new HashMap<>();
    private final RevisionModel model;

    private record Grant(long until, int line) {}

    LeaseTtlChecker(RevisionModel model) {
        this.model = model;
    }

    void accept(HistoryLine.Operation operation, int line) {
        var request = operation.request();
        var reply = operation.reply();
        if (reply.ttl() > 0) {
            var grant = new Grant(operation.at() + TimeUnit.SECONDS.toNanos(reply.ttl()), line);
            grants.merge(request.lease(), grant, (a, b) -> a.until() > b.until() ? a : b);
        } else if (request.verb() == OpRequest.Type.REVOKE
                && reply.outcome() != OpReply.Outcome.FAILED) {
            revoked.merge(request.lease(), operation.at(), Math::min);
        }
    }

    CheckResult result() {
        var collector = new ViolationCollector(Guarantee.LEASES);
        for (var entry : model.entries()) {
            // A member also deletes the key of a client that stops waiting for the lock.
            if (entry.change.deletes()
                    && entry.writerLine == 0
                    && !entry.change.key().startsWith(OpRequest.LOCK)) {
                check(entry, collector);
            }
        }
        return collector.result("expired leases");
    }

    private void check(RevisionModel.Entry deletion, ViolationCollector collector) {
        long lease = model.leaseBefore(deletion);
        var grant = grants.get(lease);
        if (grant == null || revoked.getOrDefault(lease, Long.MAX_VALUE) <= deletion.observedAt) {
            return;
        }
        collector.countCase();
        if (deletion.observedAt < grant.until()) {
            collector.violation(
                    "Lease %x was valid until %s, but its key was gone at %s."
                            .formatted(
                                    lease,
                                    RunTimeline.seconds(grant.until()),
                                    RunTimeline.seconds(deletion.observedAt)),
                    grant.line(),
                    deletion.line);
        }
    }
}
