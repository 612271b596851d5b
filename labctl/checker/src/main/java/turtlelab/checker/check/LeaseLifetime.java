package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;

/**
 * What clients observed of one lease. Evidence that it lived counts from when a request was sent,
 * and evidence that it ended from when a response was received. So a slow network or recorder
 * cannot cause a false violation.
 */
final class LeaseLifetime {

    /** A moment, and the history line that shows it. */
    record Evidence(long at, int line) {}

    /** How a client learned that the lease was over. */
    enum Sign {
        REVOKED,
        KEY_DELETED,
        NOT_FOUND,
        /** Only the leader's opinion: its successor may still find the lease, and renew it. */
        NOT_RENEWED
    }

    /**
     * An observation that the lease was over.
     *
     * @param revision by which it was; 0 if unknown
     */
    record End(Sign sign, long at, long revision, int line) {}

    /** A put with this lease, and the next change of its key. */
    record Attachment(RevisionModel.Entry put, Optional<RevisionModel.Entry> next) {}

    /** A request that restarted the TTL, or may have; {@code ttl} is 0 unless it was confirmed. */
    private record Renewal(long at, long until, long ttl, int line) {}

    final long id;
    final List<Evidence> alive = new ArrayList<>(2);
    final List<Attachment> keys = new ArrayList<>(1);
    private final List<Renewal> renewals = new ArrayList<>(2);
    private final List<End> ends = new ArrayList<>(1);
    private int grantLine;
    private long grantedAt = Long.MAX_VALUE;
    private long revokeSentAt = Long.MAX_VALUE;
    private long ttl;
    private boolean holdsLock;

    LeaseLifetime(long id) {
        this.id = id;
    }

    /** The requests of one lease must be passed in the order of their completion. */
    void add(HistoryLine.Operation operation, int line) {
        var verb = operation.request().verb();
        var reply = operation.reply();
        if (reply.rejectedAs(OpReply.Rejection.LEASE_NOT_FOUND)) {
            addAbsence(Sign.NOT_FOUND, operation, line);
        } else if (verb == OpRequest.Type.KEEPALIVE && reply.succeeded() && reply.ttl() <= 0) {
            addAbsence(Sign.NOT_RENEWED, operation, line);
        } else if (reply.outcome() != OpReply.Outcome.FAILED) {
            addEffect(operation, line);
        }
    }

    private void addAbsence(Sign sign, HistoryLine.Operation operation, int line) {
        if (grantedAt <= operation.at()) {
            ends.add(new End(sign, operation.until(), 0, line));
        }
    }

    private void addEffect(HistoryLine.Operation operation, int line) {
        var reply = operation.reply();
        var verb = operation.request().verb();
        switch (verb) {
            case GRANT, KEEPALIVE, LOCK -> // etcd's Lock call sends a keepalive
                renewals.add(
                        new Renewal(operation.at(), operation.until(), TimeUnit.SECONDS.toNanos(reply.ttl()), line));
            case REVOKE -> revokeSentAt = Math.min(revokeSentAt, operation.at());
            default -> {}
        }
        if (verb == OpRequest.Type.GRANT) {
            addGrant(operation, line);
        } else if (reply.succeeded() && (verb != OpRequest.Type.TXN || reply.wrote())) {
            alive.add(new Evidence(operation.at(), line));
            holdsLock |= verb == OpRequest.Type.LOCK;
            if (verb == OpRequest.Type.REVOKE) {
                ends.add(new End(Sign.REVOKED, operation.until(), reply.revision(), line));
            }
        }
    }

    private void addGrant(HistoryLine.Operation operation, int line) {
        if (grantLine != 0) {
            throw new UncheckableHistoryException(
                    line,
                    "lease %x was already requested in line %d; every grant must use a new ID"
                            .formatted(id, grantLine));
        }
        grantLine = line;
        if (operation.reply().succeeded()) {
            grantedAt = operation.until();
            ttl = TimeUnit.SECONDS.toNanos(operation.reply().ttl());
        }
    }

    void attach(RevisionModel.Entry put, Optional<RevisionModel.Entry> next) {
        keys.add(new Attachment(put, next));
        // A member also deletes the key of a client that stops waiting for a lock.
        next.filter(it -> it.change.deletes() && it.writerLine == 0)
                .filter(it -> holdsLock || !OpRequest.isLockKey(it.change.key()))
                .ifPresent(it -> ends.add(new End(Sign.KEY_DELETED, it.observedAt, it.revision(), it.line)));
    }

    List<End> ends() {
        return ends;
    }

    /** The granted TTL in nanoseconds; 0 if the grant was not acknowledged. */
    long ttl() {
        return ttl;
    }

    long revokeSentAt() {
        return revokeSentAt;
    }

    /** Until when the requests sent before this time guarantee the lease, unless it is revoked. */
    Optional<Evidence> validUntil(long sentBefore) {
        return renewals.stream()
                .filter(it -> it.ttl() > 0 && it.at() < sentBefore)
                .map(it -> new Evidence(it.at() + it.ttl(), it.line()))
                .max(Comparator.comparingLong(Evidence::at));
    }

    /** The latest moment at which a request sent before this time may have restarted the TTL. */
    Optional<Evidence> lastRenewal(long sentBefore) {
        return renewals.stream()
                .filter(it -> it.at() < sentBefore)
                .map(it -> new Evidence(it.until(), it.line()))
                .max(Comparator.comparingLong(Evidence::at));
    }
}
