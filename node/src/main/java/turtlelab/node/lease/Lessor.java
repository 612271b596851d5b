package turtlelab.node.lease;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.Result;
import turtlelab.node.state.auth.Asker;

/**
 * The lease service of one member. Grants and revocations go through the log. Only the leader knows the remaining TTLs, so other members forward those requests. A keepalive writes no log entry: it moves a deadline in the leader's memory. <p>Nothing here blocks. Ten times a second, thread {@code leases} expires leases and retries requests that wait for a leader.
 */
public final class Lessor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lessor.class);
    private static final long PERIOD_MILLIS = 100;

    /**
 * This many IDs fit the 16 KiB that a leader accepts without its HTTP server.
 */
    private static final int KEEPALIVES_PER_ROUND = 960;

    /**
 * A random ID can collide with one that a client chose, but not this many times.
 */
    private static final int MOST_DRAWS = 10;

    private final Replica replica;
    private final LeaderLine line;
    private final Surroundings surroundings;
    private final Object drawing = new Object();
    private final LeaderDesk desk;
    private final Rounds<Long> keepAlives;
    private final Rounds<LeaseQuestion> questions;
    private final Queue<ForwardedCall> forwarded = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("leases").factory());

    /**
 * The dependencies other than the replica.
 * @param electionTimeout the cluster's; the minimum TTL is 1.5 times as long
 * @param patience how long a request may wait for a leader
 */
    public record Surroundings(
            Time time, RandomGenerator chance, Duration electionTimeout, Duration patience) {
        /** The shortest TTL in whole seconds: a lease must outlive an election. */
        long minTtlSeconds() {
            return Math.ceilDiv(electionTimeout.multipliedBy(3).toMillis(), 2 * 1000);
        }
    }

    /**
 * The outcome of a grant, with the proposed values: an ID of 0 is replaced by a generated one.
 */
    public record Grant(long id, long ttlSeconds, Outcome outcome) {}

    private record ForwardedCall(
            MemberId leader, CompletableFuture<Optional<List<LeaseAnswer>>> answer) {}

    /**
 * Creates a lessor that is not started yet.
 */
    public Lessor(Replica replica, LeaderLine line, Surroundings surroundings) {
        this.replica = replica;
        this.line = line;
        this.surroundings = surroundings;
        var time = surroundings.time();
        this.desk = new LeaderDesk(replica, time);
        var patience = surroundings.patience().toNanos();
        this.keepAlives =
                new Rounds<>(
                        new Rounds.Limits(KEEPALIVES_PER_ROUND, patience),
                        time,
                        this::keepAliveAtLeader);
        this.questions =
                new Rounds<>(new Rounds.Limits(1, patience), time, this::timeToLiveAtLeader);
    }

    /**
 * Starts the expiry thread.
 */
    public void start() {
        var _ =
                thread.scheduleWithFixedDelay(
                        this::run, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
 * Handles a role change. Engine thread.
 */
    public void roleChanged(RoleChange change) {
        desk.roleChanged(change);
    }

    /**
     * Grants a lease.
     *
     * @param id 0 for a new one, which is positive
     * @param ttlSeconds raised to the shortest TTL when it is less
     */
    public CompletableFuture<Grant> grant(long id, long ttlSeconds, Asker asker) {
        var ttl = Math.max(ttlSeconds, surroundings.minTtlSeconds());
        return id == 0 ? grantNew(ttl, MOST_DRAWS, asker) : grantAs(id, ttl, asker);
    }

    private CompletableFuture<Grant> grantNew(long ttl, int draws, Asker asker) {
        return grantAs(draw(), ttl, asker)
                .thenCompose(
                        grant ->
                                draws > 1 && isTaken(grant.outcome())
                                        ? grantNew(ttl, draws - 1, asker)
                                        : CompletableFuture.completedFuture(grant));
    }

    private CompletableFuture<Grant> grantAs(long id, long ttl, Asker asker) {
        return replica.execute(Command.sentBy(asker, new Command.GrantLease(id, ttl)))
                .thenApply(outcome -> new Grant(id, ttl, outcome));
    }

    /**
 * Random generators are not thread-safe: two threads could get the same ID.
 */
    private long draw() {
        synchronized (drawing) {
            return surroundings.chance().nextLong(1, Long.MAX_VALUE);
        }
    }

    private static boolean isTaken(Outcome outcome) {
        return outcome instanceof Outcome.Applied(Result.Refused(var why), _, _)
                && why == Rejection.LEASE_EXISTS;
    }

    /**
 * Revokes a lease and deletes its keys.
 */
    public CompletableFuture<Outcome> revoke(long id, Asker asker) {
        return replica.execute(Command.sentBy(asker, new Command.RevokeLease(id)));
    }

    /**
 * Resets a lease to its full TTL, on the leader.
 */
    public CompletableFuture<LeaseAnswer> keepAlive(long id) {
        return desk.keepAliveAtOnce(id)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> keepAlives.ask(id));
    }

    /**
 * Gets the remaining TTL of a lease from the leader.
 */
    public CompletableFuture<LeaseAnswer> timeToLive(long id, boolean keys) {
        return questions.ask(new LeaseQuestion(id, keys));
    }

    /**
 * The leases known to this member, sorted by its estimate of their remaining time.
 */
    public List<Long> list() {
        record Left(long id, Duration time) {}
        return replica.state().leases().grantedFrom(0).stream()
                .map(lease -> new Left(lease.id(), desk.left(lease)))
                .sorted(Comparator.comparing(Left::time))
                .map(Left::id)
                .toList();
    }

    /** Keeps leases alive on behalf of another member; empty when this one does not lead. */
    public CompletableFuture<Optional<List<LeaseAnswer>>> keepAliveAsLeader(List<Long> ids) {
        return desk.keepAlive(ids);
    }

    /**
 * Serves a forwarded TTL request; empty if this member is not the leader.
 */
    public CompletableFuture<Optional<List<LeaseAnswer>>> timeToLiveAsLeader(
            LeaseQuestion question) {
        return desk.timeToLive(question);
    }

    /** Keepalives granted by this member as the leader. */
    public long renewed() {
        return desk.renewed();
    }

    /**
 * Leases expired by this member as the leader.
 */
    public long expired() {
        return desk.expired();
    }

    @Override
    public void close() {
        thread.shutdown();
        keepAlives.close();
        questions.close();
    }

    /**
 * Runs one round of retries and expiry.
 */
    void tick() {
        abandonCallsToFormerLeaders();
        var leaderKnown = replica.status().hasLeader();
        keepAlives.tick(leaderKnown);
        questions.tick(leaderKnown);
        desk.tick();
    }

    /**
 * The scheduled task. Logs an exception, which would otherwise cancel it silently.
 */
    private void run() {
        try {
            tick();
        } catch (RuntimeException bug) {
            LOG.error("lease expiry stopped after an internal error; restart this member", bug);
            throw bug;
        }
    }

    private CompletableFuture<Optional<List<LeaseAnswer>>> keepAliveAtLeader(List<Long> ids) {
        if (desk.leads()) {
            return desk.keepAlive(ids);
        }
        return otherLeader()
                .map(leader -> track(leader, line.keepAlive(leader, ids)))
                .orElse(CompletableFuture.completedFuture(Optional.empty()));
    }

    private CompletableFuture<Optional<List<LeaseAnswer>>> timeToLiveAtLeader(
            List<LeaseQuestion> one) {
        var question = one.getFirst();
        if (desk.leads()) {
            return desk.timeToLive(question);
        }
        return otherLeader()
                .map(leader -> track(leader, line.timeToLive(leader, question)))
                .orElse(CompletableFuture.completedFuture(Optional.empty()));
    }

    private CompletableFuture<Optional<List<LeaseAnswer>>> track(
            MemberInfo leader, CompletableFuture<Optional<List<LeaseAnswer>>> answer) {
        var call = new ForwardedCall(leader.id(), answer.copy());
        forwarded.add(call);
        return call.answer().whenComplete((_, _) -> forwarded.remove(call));
    }

    /** Such a call may hang until the request timeout, which is longer than many leases last. */
    private void abandonCallsToFormerLeaders() {
        for (var call : forwarded) {
            if (!call.leader().equals(replica.status().leader())) {
                call.answer().complete(Optional.empty());
            }
        }
    }

    private Optional<MemberInfo> otherLeader() {
        var leader = replica.status().leader();
        return leader.equals(replica.self())
                ? Optional.empty()
                : replica.state().members().find(leader);
    }
}
