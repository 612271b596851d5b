package turtlelab.node.lease;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;
import turtlelab.node.state.lease.Lease;

/**
 * The leader's part of the lessor: it serves lease requests and expires leases.
 *
 * <p>Every response waits for a ReadIndex, which concurrent requests share. So a deposed leader
 * acknowledges no keepalive, and a revocation that any member has acknowledged is applied here.
 */
final class PrimaryLessor {

    /** Per proposal. Ten proposals a second give etcd's 1000 revocations a second. */
    private static final int MAX_EXPIRED = 100;

    private final Replica replica;
    private final TimeSource time;
    private final LongAdder renewed = new LongAdder();
    private final LongAdder expired = new LongAdder();
    private volatile @Nullable LeaderTermLeases termLeases;

    PrimaryLessor(Replica replica, TimeSource time) {
        this.replica = replica;
        this.time = time;
    }

    /** Starts or ends the lease tracking of a term. Engine thread. */
    void roleChanged(RoleChange change) {
        var current = termLeases;
        if (change.role() != RaftRole.LEADER) {
            termLeases = null;
        } else if (current == null || current.term() != change.term()) {
            termLeases = new LeaderTermLeases(change.term(), time);
        }
    }

    boolean isLeader() {
        return termLeases != null;
    }

    /** Keeps leases alive; empty when this member does not lead. */
    CompletableFuture<Optional<List<LeaseResult>>> keepAlive(List<Long> ids) {
        var current = termLeases;
        if (current != null) {
            // Extending is always safe, and a lease must not expire while ReadIndex is pending.
            ids.stream().map(this::find).filter(Objects::nonNull).forEach(current.deadlines()::renew);
        }
        return whenConfirmed(ids, this::renew);
    }

    /** Returns the remaining TTL of a lease; empty if this member is not the leader. */
    CompletableFuture<Optional<List<LeaseResult>>> timeToLive(TimeToLiveRequest request) {
        return whenConfirmed(List.of(request.id()), (termLeases, id) -> describe(termLeases, id, request.keys()));
    }

    /** The remaining time of a lease; its full TTL if this member is not the leader. */
    Duration remaining(Lease lease) {
        var current = termLeases;
        return current == null
                ? Duration.ofSeconds(lease.ttlSeconds())
                : current.deadlines().remaining(lease);
    }

    /** Tracks new leases and proposes to revoke expired ones. Expiry thread. */
    void tick() {
        var current = termLeases;
        if (current == null) {
            return;
        }
        current.deadlines().track(replica.state().leases());
        if (current.isExpiring()) {
            return;
        }
        var due = current.deadlines().due(MAX_EXPIRED);
        if (!due.isEmpty()) {
            current.expiring(replica.execute(new Command.ExpireLeases(due, current.term()))
                    .thenAccept(outcome -> countExpired(outcome, due.size())));
        }
    }

    long renewed() {
        return renewed.sum();
    }

    long expired() {
        return expired.sum();
    }

    private void countExpired(Outcome outcome, int count) {
        switch (outcome) {
            case Outcome.Applied _ -> expired.add(count);
            case Outcome.NotApplied _, Outcome.Unknown _ -> {} // Still due, so proposed again.
        }
    }

    private CompletableFuture<Optional<List<LeaseResult>>> whenConfirmed(
            List<Long> ids, BiFunction<LeaderTermLeases, Long, LeaseResult> handler) {
        var current = termLeases;
        if (current == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return replica.readIndex()
                .thenApply(point -> point.confirmed() && termLeases == current
                        ? Optional.of(ids.stream()
                                .map(id -> handler.apply(current, id))
                                .toList())
                        : Optional.empty());
    }

    private LeaseResult renew(LeaderTermLeases current, long id) {
        var lease = find(id);
        if (lease == null || !current.deadlines().renew(lease)) {
            return new LeaseResult.NotFound();
        }
        renewed.increment();
        return new LeaseResult.Alive(lease.ttlSeconds(), lease.ttlSeconds(), List.of());
    }

    private LeaseResult describe(LeaderTermLeases current, long id, boolean keys) {
        var lease = find(id);
        var remaining = lease == null ? Duration.ZERO : current.deadlines().remaining(lease);
        return lease == null || remaining.compareTo(Duration.ZERO) <= 0
                ? new LeaseResult.NotFound()
                : new LeaseResult.Alive(remaining.toSeconds(), lease.ttlSeconds(), keys ? lease.keys() : List.of());
    }

    private @Nullable Lease find(long id) {
        return replica.state().leases().find(id);
    }
}
