package turtlelab.judge.rule;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;
import turtlelab.judge.verdict.Course;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * A checker that no lease expires before its last granted TTL. Time runs from sending the request to observing the expiry, so a slow network or recorder cannot cause a false violation.
 */
final class LeaseRule {

    private final Map<Long, Word> words = new HashMap<>();
    private final Map<Long, Long> revoked = new HashMap<>();
    private final Ledger ledger;

    private record Word(long until, int line) {}

    LeaseRule(Ledger ledger) {
        this.ledger = ledger;
    }

    void take(Line.Operation operation, int line) {
        var request = operation.request();
        var reply = operation.reply();
        if (reply.ttl() > 0) {
            var word = new Word(operation.at() + TimeUnit.SECONDS.toNanos(reply.ttl()), line);
            words.merge(request.lease(), word, (a, b) -> a.until() > b.until() ? a : b);
        } else if (request.verb() == Request.Verb.REVOKE
                && reply.outcome() != Reply.Outcome.FAILED) {
            revoked.merge(request.lease(), operation.at(), Math::min);
        }
    }

    Ruling ruling() {
        var docket = new Docket(Promise.LEASES);
        for (var entry : ledger.entries()) {
            // A member also deletes the key of a client that stops waiting for the lock.
            if (entry.change.deletes()
                    && entry.author == 0
                    && !entry.change.key().startsWith(Request.LOCK)) {
                check(entry, docket);
            }
        }
        return docket.ruling("expired leases");
    }

    private void check(Ledger.Entry end, Docket docket) {
        long lease = ledger.leaseBefore(end);
        var word = words.get(lease);
        if (word == null || revoked.getOrDefault(lease, Long.MAX_VALUE) <= end.heard) {
            return;
        }
        docket.tried();
        if (end.heard < word.until()) {
            docket.broken(
                    "Lease %x was valid until %s, but its key was gone at %s."
                            .formatted(
                                    lease, Course.seconds(word.until()), Course.seconds(end.heard)),
                    word.line(),
                    end.line);
        }
    }
}
