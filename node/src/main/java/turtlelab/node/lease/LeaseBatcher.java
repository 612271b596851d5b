package turtlelab.node.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftRefusal;

/**
 * A batcher of lease requests to the leader: those that arrive while a batch is in flight share the
 * next one, which does not wait once it is full. A batch that finds no leader is retried at the
 * next tick, until each request's deadline. Thread-safe; locks are held only briefly.
 */
final class LeaseBatcher<Q> {
    /** Further requests are rejected as overload. */
    static final int MAX_WAITING = 8192;

    /** Each batch of a follower takes a connection to the leader. */
    private static final int MAX_BATCHES = 128;

    private final Limits limits;
    private final TimeSource time;
    private final Function<List<Q>, CompletableFuture<Optional<List<LeaseResult>>>> leader;

    @GuardedBy("this")
    private final ArrayDeque<Queued<Q>> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private int count;

    @GuardedBy("this")
    private final List<List<Queued<Q>>> inFlight = new ArrayList<>();

    @GuardedBy("this")
    private boolean closed;

    /**
     * The batch size and timeout.
     *
     * @param batchSize requests per batch
     * @param timeoutNanos how long a request may wait for its result
     */
    record Limits(int batchSize, long timeoutNanos) {}

    private record Queued<Q>(Q request, CompletableFuture<LeaseResult> future, long deadline) {}

    /**
     * Creates an empty batcher.
     *
     * @param leader sends a batch; never fails, and yields empty if no leader responded
     */
    LeaseBatcher(
            Limits limits, TimeSource time, Function<List<Q>, CompletableFuture<Optional<List<LeaseResult>>>> leader) {
        this.limits = limits;
        this.time = time;
        this.leader = leader;
    }

    CompletableFuture<LeaseResult> submit(Q request) {
        var future = new CompletableFuture<LeaseResult>();
        var refusal = enqueue(new Queued<>(request, future, deadline()));
        if (refusal == null) {
            flush();
        } else {
            future.complete(new LeaseResult.Failed(refusal));
        }
        return future;
    }

    /** Fails the requests that are past their deadline and retries the rest. */
    void tick(boolean leaderKnown) {
        var late = new ArrayList<Queued<Q>>();
        synchronized (this) {
            waiting.removeIf(each -> time.isPast(each.deadline) && late.add(each));
            count -= late.size();
            inFlight.stream()
                    .flatMap(List::stream)
                    .filter(each -> time.isPast(each.deadline))
                    .forEach(late::add);
        }
        var result = leaderKnown ? new LeaseResult.TimedOut() : new LeaseResult.Failed(RaftRefusal.NO_LEADER);
        late.forEach(each -> each.future.complete(result));
        flush();
    }

    void close() {
        List<Queued<Q>> left;
        synchronized (this) {
            closed = true;
            left = List.copyOf(waiting);
            waiting.clear();
        }
        left.forEach(LeaseBatcher::stopped);
    }

    /** The requests that wait or are in flight. */
    synchronized int pendingCount() {
        return count;
    }

    private long deadline() {
        return time.nanos() + limits.timeoutNanos;
    }

    private synchronized @Nullable RaftRefusal enqueue(Queued<Q> next) {
        if (closed) {
            return RaftRefusal.STOPPED;
        }
        if (count >= MAX_WAITING) {
            return RaftRefusal.OVERLOADED;
        }
        count++;
        waiting.add(next);
        return null;
    }

    /** Sends batches until none is due or there is no leader. */
    private void flush() {
        for (var batch = next(); !batch.isEmpty(); batch = next()) {
            var sent = batch;
            var results = leader.apply(batch.stream().map(Queued::request).toList());
            if (!results.isDone()) {
                var _ = results.thenAccept(known -> {
                    if (finish(sent, known)) {
                        flush();
                    }
                });
            } else if (!finish(sent, results.join())) {
                return;
            }
        }
    }

    private synchronized List<Queued<Q>> next() {
        int needed = inFlight.isEmpty() ? 1 : limits.batchSize;
        if (waiting.size() < needed || inFlight.size() >= MAX_BATCHES) {
            return List.of();
        }
        var batch = new ArrayList<Queued<Q>>();
        while (batch.size() < limits.batchSize && !waiting.isEmpty()) {
            batch.add(waiting.remove());
        }
        inFlight.add(batch);
        return batch;
    }

    /** Completes or requeues a batch. Returns whether the leader responded. */
    private boolean finish(List<Queued<Q>> batch, Optional<List<LeaseResult>> results) {
        var known = results.filter(list -> list.size() == batch.size());
        boolean stopped;
        synchronized (this) {
            inFlight.remove(batch);
            stopped = closed;
            if (known.isPresent()) {
                count -= batch.size();
            } else if (!closed) {
                batch.reversed().forEach(waiting::addFirst);
            }
        }
        if (known.isPresent()) {
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).future.complete(known.get().get(i));
            }
        } else if (stopped) {
            batch.forEach(LeaseBatcher::stopped);
        }
        return known.isPresent();
    }

    private static void stopped(Queued<?> each) {
        each.future.complete(new LeaseResult.Failed(RaftRefusal.STOPPED));
    }
}
