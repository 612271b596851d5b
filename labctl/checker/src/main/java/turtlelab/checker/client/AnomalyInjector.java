package turtlelab.checker.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;

/**
 * A proxy that injects an {@link Anomaly} at the first opportunity, and then at every hundredth.
 */
final class AnomalyInjector implements CheckClient {

    private static final int EVERY = 100;

    private final Anomaly anomaly;
    private final CheckClient delegate;
    private final Runnable onInjection;
    private final AtomicLong opportunities = new AtomicLong();
    private final AtomicLong revision = new AtomicLong();
    private final Map<OpRequest, OpReply> earlier = new ConcurrentHashMap<>();

    AnomalyInjector(Anomaly anomaly, CheckClient delegate, Runnable onInjection) {
        this.onInjection = onInjection;
        this.anomaly = anomaly;
        this.delegate = delegate;
    }

    private boolean injects(Anomaly which) {
        boolean isDue = anomaly == which && opportunities.getAndIncrement() % EVERY == 0;
        if (isDue) {
            onInjection.run();
        }
        return isDue;
    }

    @Override
    public OpReply send(OpRequest request) {
        var reply = switch (request.verb()) {
            case GET -> read(request);
            case PUT -> put(request);
            case LOCK ->
                injects(Anomaly.DOUBLE_LOCK) ? OpReply.at(revision.get(), false, List.of()) : delegate.send(request);
            default -> delegate.send(request);
        };
        revision.accumulateAndGet(reply.revision(), Math::max);
        return reply;
    }

    private OpReply read(OpRequest request) {
        var old = earlier.get(request);
        if (old != null && old.revision() + 10 < revision.get() && injects(Anomaly.STALE_READ)) {
            return old;
        }
        var reply = delegate.send(request);
        if (reply.succeeded() && !reply.seen().isEmpty() && earlier.size() < EVERY) {
            earlier.putIfAbsent(request, reply);
        }
        return reply;
    }

    private OpReply put(OpRequest request) {
        if (revision.get() > 0 && injects(Anomaly.LOST_WRITE)) {
            return OpReply.at(revision.get() + 1, true, List.of());
        }
        var reply = delegate.send(request);
        if (!reply.succeeded()) {
            return reply;
        }
        if (injects(Anomaly.DUPLICATE_WRITE)) {
            delegate.send(request);
        }
        if (request.lease() != 0 && injects(Anomaly.EARLY_LEASE_EXPIRY)) {
            delegate.send(OpRequest.withLease(OpRequest.Type.REVOKE, request.lease()));
        }
        return injects(Anomaly.FAILED_WRITE_APPLIED) ? OpReply.error(OpReply.Outcome.FAILED, "no connection") : reply;
    }

    @Override
    public void keepAliveAll(List<Long> leases, Consumer<OpReply> replies) throws InterruptedException {
        delegate.keepAliveAll(leases, replies);
    }

    @Override
    public void watch(WatchSpec spec, WatchListener listener) throws InterruptedException {
        delegate.watch(
                spec,
                (watch, reply) -> (!reply.changes().isEmpty() && injects(Anomaly.MISSING_EVENT))
                        || listener.accept(watch, reply));
    }

    @Override
    public Optional<String> version() {
        return delegate.version();
    }

    @Override
    public String name() {
        return delegate.name();
    }

    @Override
    public OptionalLong leaderTerm() {
        return delegate.leaderTerm();
    }

    @Override
    public Optional<KvHash> hash(long upTo) {
        return delegate.hash(upTo);
    }

    @Override
    public void close() {
        delegate.close();
    }
}
