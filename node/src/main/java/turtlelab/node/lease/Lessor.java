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
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.auth.AuthInfo;

/**
 * The lease service of one member. Grants and revocations go through the log. Only the leader knows
 * the remaining TTLs, so other members forward those requests. A keepalive writes no log entry: it
 * moves a deadline in the leader's memory.
 *
 * <p>Nothing here blocks. Ten times a second, thread {@code leases} expires leases and retries
 * requests that wait for a leader.
 */
public final class Lessor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lessor.class);
    private static final long PERIOD_MILLIS = 100;

    /** This many IDs fit the 16 KiB that a leader accepts without its HTTP server. */
    private static final int KEEPALIVES_PER_BATCH = 960;

    /** A random ID can collide with one that a client chose, but not this many times. */
    private static final int MAX_ID_ATTEMPTS = 10;

    private final Replica replica;
    private final LeaseForwarder forwarder;
    private final Options options;
    private final Object randomLock = new Object();
    private final PrimaryLessor primary;
    private final LeaseBatcher<Long> keepAlives;
    private final LeaseBatcher<TimeToLiveRequest> ttlRequests;
    private final Queue<ForwardedCall> forwarded = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("leases").factory());

    /**
     * The dependencies other than the replica.
     *
     * @param electionTimeout the cluster's; the minimum TTL is 1.5 times as long
     * @param timeout how long a request may wait for a leader
     */
    public record Options(TimeSource time, RandomGenerator random, Duration electionTimeout, Duration timeout) {
        /** The shortest TTL in whole seconds: a lease must outlive an election. */
        long minTtlSeconds() {
            return Math.ceilDiv(electionTimeout.multipliedBy(3).toMillis(), 2 * 1000);
        }
    }

    /**
     * The outcome of a grant, with the proposed values: an ID of 0 is replaced by a generated one.
     */
    public record Grant(long id, long ttlSeconds, Outcome outcome) {}

    private record ForwardedCall(MemberId leader, CompletableFuture<Optional<List<LeaseResult>>> result) {}

    /** Creates a lessor that is not started yet. */
    public Lessor(Replica replica, LeaseForwarder forwarder, Options options) {
        this.replica = replica;
        this.forwarder = forwarder;
        this.options = options;
        var time = options.time();
        this.primary = new PrimaryLessor(replica, time);
        var timeout = options.timeout().toNanos();
        this.keepAlives = new LeaseBatcher<>(
                new LeaseBatcher.Limits(KEEPALIVES_PER_BATCH, timeout), time, this::keepAliveAtLeader);
        this.ttlRequests = new LeaseBatcher<>(new LeaseBatcher.Limits(1, timeout), time, this::timeToLiveAtLeader);
    }

    /** Starts the expiry thread. */
    public void start() {
        var _ = thread.scheduleWithFixedDelay(this::run, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Handles a role change. Engine thread. */
    public void roleChanged(RoleChange change) {
        primary.roleChanged(change);
    }

    /**
     * Grants a lease.
     *
     * @param id 0 for a new one, which is positive
     * @param ttlSeconds raised to the shortest TTL when it is less
     */
    public CompletableFuture<Grant> grant(long id, long ttlSeconds, AuthInfo auth) {
        var ttl = Math.max(ttlSeconds, options.minTtlSeconds());
        return id == 0 ? grantNew(ttl, MAX_ID_ATTEMPTS, auth) : grantAs(id, ttl, auth);
    }

    private CompletableFuture<Grant> grantNew(long ttl, int attempts, AuthInfo auth) {
        return grantAs(randomId(), ttl, auth)
                .thenCompose(grant -> attempts > 1 && isTaken(grant.outcome())
                        ? grantNew(ttl, attempts - 1, auth)
                        : CompletableFuture.completedFuture(grant));
    }

    private CompletableFuture<Grant> grantAs(long id, long ttl, AuthInfo auth) {
        return replica.execute(Command.sentBy(auth, new Command.GrantLease(id, ttl)))
                .thenApply(outcome -> new Grant(id, ttl, outcome));
    }

    /** Random generators are not thread-safe: two threads could get the same ID. */
    private long randomId() {
        synchronized (randomLock) {
            return options.random().nextLong(1, Long.MAX_VALUE);
        }
    }

    private static boolean isTaken(Outcome outcome) {
        return outcome instanceof Outcome.Applied(ApplyResult.Refused(var why), var _, var _)
                && why == Rejection.LEASE_EXISTS;
    }

    /** Revokes a lease and deletes its keys. */
    public CompletableFuture<Outcome> revoke(long id, AuthInfo auth) {
        return replica.execute(Command.sentBy(auth, new Command.RevokeLease(id)));
    }

    /** Resets a lease to its full TTL, on the leader. */
    public CompletableFuture<LeaseResult> keepAlive(long id) {
        return keepAlives.submit(id);
    }

    /** Whether a stream may add keepalives before its earlier ones are answered. */
    public boolean hasSpareCapacity() {
        return keepAlives.pendingCount() < LeaseBatcher.MAX_WAITING / 2;
    }

    /** Gets the remaining TTL of a lease from the leader. */
    public CompletableFuture<LeaseResult> timeToLive(long id, boolean keys) {
        return ttlRequests.submit(new TimeToLiveRequest(id, keys));
    }

    /** The leases known to this member, sorted by its estimate of their remaining time. */
    public List<Long> list() {
        record Remaining(long id, Duration time) {}
        return replica.state().leases().grantedFrom(0).stream()
                .map(lease -> new Remaining(lease.id(), primary.remaining(lease)))
                .sorted(Comparator.comparing(Remaining::time))
                .map(Remaining::id)
                .toList();
    }

    /** Keeps leases alive on behalf of another member; empty when this one does not lead. */
    public CompletableFuture<Optional<List<LeaseResult>>> keepAliveAsLeader(List<Long> ids) {
        return primary.keepAlive(ids);
    }

    /** Serves a forwarded TTL request; empty if this member is not the leader. */
    public CompletableFuture<Optional<List<LeaseResult>>> timeToLiveAsLeader(TimeToLiveRequest request) {
        return primary.timeToLive(request);
    }

    /** Keepalives granted by this member as the leader. */
    public long renewed() {
        return primary.renewed();
    }

    /** Leases expired by this member as the leader. */
    public long expired() {
        return primary.expired();
    }

    @Override
    public void close() {
        thread.shutdown();
        keepAlives.close();
        ttlRequests.close();
    }

    /** Runs one round of retries and expiry. */
    void tick() {
        abandonCallsToFormerLeaders();
        var leaderKnown = replica.status().hasLeader();
        keepAlives.tick(leaderKnown);
        ttlRequests.tick(leaderKnown);
        primary.tick();
    }

    /** The scheduled task. Logs an exception, which would otherwise cancel it silently. */
    private void run() {
        try {
            tick();
        } catch (RuntimeException bug) {
            LOG.error("lease expiry stopped after an internal error; restart this member", bug);
            throw bug;
        }
    }

    private CompletableFuture<Optional<List<LeaseResult>>> keepAliveAtLeader(List<Long> ids) {
        if (primary.isLeader()) {
            return primary.keepAlive(ids);
        }
        return otherLeader()
                .map(leader -> track(leader, forwarder.keepAlive(leader, ids)))
                .orElse(CompletableFuture.completedFuture(Optional.empty()));
    }

    private CompletableFuture<Optional<List<LeaseResult>>> timeToLiveAtLeader(List<TimeToLiveRequest> batch) {
        var request = batch.getFirst();
        if (primary.isLeader()) {
            return primary.timeToLive(request);
        }
        return otherLeader()
                .map(leader -> track(leader, forwarder.timeToLive(leader, request)))
                .orElse(CompletableFuture.completedFuture(Optional.empty()));
    }

    private CompletableFuture<Optional<List<LeaseResult>>> track(
            MemberInfo leader, CompletableFuture<Optional<List<LeaseResult>>> result) {
        var call = new ForwardedCall(leader.id(), result.copy());
        forwarded.add(call);
        return call.result().whenComplete((_, _) -> forwarded.remove(call));
    }

    /** Such a call may hang until the request timeout, which is longer than many leases last. */
    private void abandonCallsToFormerLeaders() {
        for (var call : forwarded) {
            if (!call.leader().equals(replica.status().leader())) {
                call.result().complete(Optional.empty());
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
