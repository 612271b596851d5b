package turtlelab.checker.check;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.checker.check.LeaseLifetime.End;
import turtlelab.checker.check.LeaseLifetime.Evidence;
import turtlelab.checker.check.LeaseLifetime.Sign;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.RunTimeline;

/** A checker that each lease ends neither early nor late, with all its keys, and for good. */
final class LeaseChecker {

    private final ViolationCollector early = new ViolationCollector(Guarantee.LEASES);
    private final ViolationCollector overdue = new ViolationCollector(Guarantee.EXPIRY);
    private final ViolationCollector revocation = new ViolationCollector(Guarantee.REVOCATION);
    private final RevisionModel model;
    private final FaultFreePeriods periods;
    private final RevisionClock clock;

    LeaseChecker(RevisionModel model, FaultFreePeriods periods, RevisionClock clock) {
        this.model = model;
        this.periods = periods;
        this.clock = clock;
    }

    List<CheckResult> results(LeaseModel leases, KeepAliveChecker keepAlives) {
        keepAlives.check(leases, early);
        for (var lease : leases.all()) {
            checkNotEarly(lease);
            checkNotOverdue(lease);
            checkStaysEnded(lease);
            checkKeysDeleted(lease);
        }
        return List.of(
                early.result("expired leases"),
                overdue.result("leases that expired without a fault"),
                revocation.result("ended leases"));
    }

    private void checkNotEarly(LeaseLifetime lease) {
        var expiries = lease.ends().stream()
                .filter(it -> it.at() < lease.revokeSentAt())
                .toList();
        if (!expiries.isEmpty() && lease.ttl() > 0) {
            early.countCase();
        }
        for (var end : expiries) {
            var valid = lease.validUntil(end.sign() == Sign.NOT_RENEWED ? end.at() : Long.MAX_VALUE)
                    .orElse(null);
            if (valid != null && end.at() < valid.at()) {
                var message = "Lease %x was valid until %s, but %s was gone at %s."
                        .formatted(
                                lease.id,
                                RunTimeline.seconds(valid.at()),
                                end.sign() == Sign.KEY_DELETED ? "its key" : "it",
                                RunTimeline.seconds(end.at()));
                early.violation(AnomalyKind.EARLY_EXPIRY, message, valid.line(), end.line());
                return;
            }
        }
    }

    /** A new leader restarts every TTL, and a fault may delay the expiry. */
    private void checkNotOverdue(LeaseLifetime lease) {
        if (lease.ttl() == 0) {
            return;
        }
        if (lease.ends().stream()
                .anyMatch(it -> it.at() < lease.revokeSentAt() && unrenewedTime(lease, it.at()) >= lease.ttl() / 2)) {
            overdue.countCase();
        }
        var byKeys = lease.keys.stream()
                .map(it -> it.next().map(RevisionModel.Entry::revision).orElse(model.lastRevision() + 1))
                .flatMap(it -> clock.lastBelow(it).stream());
        Stream.concat(lease.alive.stream(), byKeys)
                .filter(it -> unrenewedTime(lease, it.at()) > lease.ttl() + periods.tolerance())
                .findFirst()
                .ifPresent(it -> reportOverdue(lease, it));
    }

    private long unrenewedTime(LeaseLifetime lease, long until) {
        return lease.lastRenewal(until)
                .map(it -> periods.longestUnderOneLeader(it.at(), until))
                .orElse(0L);
    }

    private void reportOverdue(LeaseLifetime lease, Evidence alive) {
        overdue.violation(
                AnomalyKind.OVERDUE_EXPIRY,
                "Lease %x has a TTL of %s, but lasted %s under one leader without a keepalive."
                        .formatted(
                                lease.id,
                                RunTimeline.seconds(lease.ttl()),
                                RunTimeline.seconds(unrenewedTime(lease, alive.at()))),
                lease.lastRenewal(alive.at()).orElseThrow().line(),
                alive.line());
    }

    private void checkStaysEnded(LeaseLifetime lease) {
        var end = lease.ends().stream()
                .filter(it -> it.sign() != Sign.NOT_RENEWED)
                .min(Comparator.comparingLong(End::at))
                .orElse(null);
        if (end == null) {
            return;
        }
        revocation.countCase();
        var use = lease.alive.stream().filter(it -> it.at() > end.at()).findFirst();
        if (use.isPresent()) {
            revocation.violation(
                    AnomalyKind.LEASE_USED_AFTER_END,
                    "Lease %x had ended at %s, but a later request with it succeeded."
                            .formatted(lease.id, RunTimeline.seconds(end.at())),
                    end.line(),
                    use.get().line());
        }
    }

    private void checkKeysDeleted(LeaseLifetime lease) {
        var end = lease.ends().stream()
                .filter(it -> it.revision() > 0 && it.revision() <= model.lastRevision())
                .min(Comparator.comparingLong(End::revision))
                .orElse(null);
        if (end == null) {
            return;
        }
        for (var key : lease.keys) {
            if (key.next().filter(it -> it.revision() <= end.revision()).isEmpty()) {
                var message = "Lease %x had ended by revision %d, but its key %s existed afterwards."
                        .formatted(lease.id, end.revision(), key.put().change.key());
                revocation.violation(AnomalyKind.KEY_OUTLIVES_LEASE, message, key.put().line, end.line());
            }
        }
    }
}
