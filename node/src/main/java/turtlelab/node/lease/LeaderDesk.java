package turtlelab.node.lease;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.Role;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;
import turtlelab.node.state.lease.Lease;

/**
 * The leader's part of the lessor: it serves lease requests and expires leases. <p>A keepalive acknowledged by a deposed leader would be lost on the new one. So leadership is confirmed by ReadIndex (one heartbeat round, shared by all requests), unless a quorum confirmed it within the last {@link #TRUST}. That is far less than an election timeout, during which followers elect no other leader. To cover a leadership transfer in that window, a new leader delays expiry by the same time.
 */
final class LeaderDesk {
    static final Duration TRUST = Duration.ofMillis(100);

    /**
 * Per proposal. Ten proposals a second give etcd's 1000 revocations a second.
 */
    private static final int MOST_EXPIRED = 100;

    private final Replica replica;
    private final Time time;
    private final LongAdder renewed = new LongAdder();
    private final LongAdder expired = new LongAdder();
    private volatile @Nullable Reign reign;

    LeaderDesk(Replica replica, Time time) {
        this.replica = replica;
        this.time = time;
    }

    /**
 * Starts or ends the lease tracking of a term. Engine thread.
 */
    void roleChanged(RoleChange change) {
        var now = reign;
        if (change.role() != Role.LEADER) {
            reign = null;
        } else if (now == null || now.term() != change.term()) {
            reign = new Reign(change.term(), time, TRUST);
        }
    }

    boolean leads() {
        return reign != null;
    }

    /**
 * Renews a lease if that needs no confirmation by a quorum; otherwise empty.
 */
    Optional<LeaseAnswer> keepAliveAtOnce(long id) {
        var now = reign;
        return now != null && now.isConfirmedWithin(TRUST) && find(id) != null
                ? Optional.of(renew(now, id))
                : Optional.empty();
    }

    /** Keeps leases alive; empty when this member does not lead. */
    CompletableFuture<Optional<List<LeaseAnswer>>> keepAlive(List<Long> ids) {
        var now = reign;
        if (now != null) {
            // Extending is always safe, and a lease must not expire while ReadIndex is pending.
            ids.stream().map(this::find).filter(Objects::nonNull).forEach(now.countdowns()::renew);
        }
        return answer(ids, this::renew);
    }

    /**
 * Returns the remaining TTL of a lease; empty if this member is not the leader.
 */
    CompletableFuture<Optional<List<LeaseAnswer>>> timeToLive(LeaseQuestion question) {
        return answer(List.of(question.id()), (reign, id) -> tell(reign, id, question.keys()));
    }

    /**
 * The remaining time of a lease; its full TTL if this member is not the leader.
 */
    Duration left(Lease lease) {
        var now = reign;
        return now == null ? Duration.ofSeconds(lease.ttlSeconds()) : now.countdowns().left(lease);
    }

    /**
 * Tracks new leases and proposes to revoke expired ones. Expiry thread.
 */
    void tick() {
        var now = reign;
        if (now == null) {
            return;
        }
        now.countdowns().meet(replica.state().leases());
        if (now.isExpiring()) {
            return;
        }
        var due = now.countdowns().due(MOST_EXPIRED);
        if (!due.isEmpty()) {
            now.expiring(
                    replica.execute(new Command.ExpireLeases(due, now.term()))
                            .thenAccept(outcome -> note(outcome, due.size())));
        }
    }

    long renewed() {
        return renewed.sum();
    }

    long expired() {
        return expired.sum();
    }

    private void note(Outcome outcome, int count) {
        switch (outcome) {
            case Outcome.Applied _ -> expired.add(count);
            case Outcome.NotApplied _, Outcome.Unknown _ -> {} // Still due, so proposed again.
        }
    }

    private CompletableFuture<Optional<List<LeaseAnswer>>> answer(
            List<Long> ids, BiFunction<Reign, Long, LeaseAnswer> one) {
        var now = reign;
        if (now == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Supplier<List<LeaseAnswer>> all = () -> ids.stream().map(id -> one.apply(now, id)).toList();
        if (now.isConfirmedWithin(TRUST) && ids.stream().allMatch(id -> find(id) != null)) {
            return CompletableFuture.completedFuture(Optional.of(all.get()));
        }
        var asked = time.nanos();
        return replica.readPoint()
                .thenApply(
                        point -> {
                            if (!point.confirmed() || reign != now) {
                                return Optional.empty();
                            }
                            now.confirmed(asked);
                            return Optional.of(all.get());
                        });
    }

    private LeaseAnswer renew(Reign now, long id) {
        var lease = find(id);
        if (lease == null || !now.countdowns().renew(lease)) {
            return new LeaseAnswer.Gone();
        }
        renewed.increment();
        return new LeaseAnswer.Running(lease.ttlSeconds(), lease.ttlSeconds(), List.of());
    }

    private LeaseAnswer tell(Reign now, long id, boolean keys) {
        var lease = find(id);
        var left = lease == null ? Duration.ZERO : now.countdowns().left(lease);
        return lease == null || left.compareTo(Duration.ZERO) <= 0
                ? new LeaseAnswer.Gone()
                : new LeaseAnswer.Running(
                        left.toSeconds(), lease.ttlSeconds(), keys ? lease.keys() : List.of());
    }

    private @Nullable Lease find(long id) {
        return replica.state().leases().find(id);
    }
}
