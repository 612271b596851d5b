package turtlelab.node.lease;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.Refusal;

/**
 * A batcher of lease requests to the leader: those that arrive while a batch is in flight share the next one. A batch that finds no leader is retried at the next tick, until each request's deadline. Thread-safe; locks are held only briefly.
 */
final class Rounds<Q> {
    /**
 * Further requests are rejected as overload.
 */
    static final int MOST_WAITING = 8192;

    private final Limits limits;
    private final Time time;
    private final Function<List<Q>, CompletableFuture<Optional<List<LeaseAnswer>>>> leader;
    private final ArrayDeque<Waiting<Q>> waiting = new ArrayDeque<>();
    private int count;
    private List<Waiting<Q>> underWay = List.of();
    private boolean closed;

    /**
 * The batch size and timeout.
 * @param perRound requests per batch
 * @param patienceNanos how long a request may wait for its result
 */
    record Limits(int perRound, long patienceNanos) {}

    private record Waiting<Q>(Q question, CompletableFuture<LeaseAnswer> future, long deadline) {}

    /**
 * Creates an empty batcher.
 * @param leader sends a batch; never fails, and yields empty if no leader responded
 */
    Rounds(
            Limits limits,
            Time time,
            Function<List<Q>, CompletableFuture<Optional<List<LeaseAnswer>>>> leader) {
        this.limits = limits;
        this.time = time;
        this.leader = leader;
    }

    CompletableFuture<LeaseAnswer> ask(Q question) {
        var future = new CompletableFuture<LeaseAnswer>();
        var refusal = enter(new Waiting<>(question, future, deadline()));
        if (refusal == null) {
            go();
        } else {
            future.complete(new LeaseAnswer.Failed(refusal));
        }
        return future;
    }

    /**
 * Fails the requests that are past their deadline and retries the rest.
 */
    void tick(boolean leaderKnown) {
        var late = new ArrayList<Waiting<Q>>();
        synchronized (this) {
            waiting.removeIf(each -> time.isPast(each.deadline) && late.add(each));
            count -= late.size();
            underWay.stream().filter(each -> time.isPast(each.deadline)).forEach(late::add);
        }
        var answer =
                leaderKnown
                        ? new LeaseAnswer.TimedOut()
                        : new LeaseAnswer.Failed(Refusal.NO_LEADER);
        late.forEach(each -> each.future.complete(answer));
        go();
    }

    void close() {
        List<Waiting<Q>> left;
        synchronized (this) {
            closed = true;
            left = List.copyOf(waiting);
            waiting.clear();
        }
        left.forEach(Rounds::stopped);
    }

    private long deadline() {
        return time.nanos() + limits.patienceNanos;
    }

    private synchronized @Nullable Refusal enter(Waiting<Q> next) {
        if (closed) {
            return Refusal.STOPPED;
        }
        if (count >= MOST_WAITING) {
            return Refusal.OVERLOADED;
        }
        count++;
        waiting.add(next);
        return null;
    }

    /**
 * Sends batches until one stays in flight, the queue is empty or there is no leader.
 */
    private void go() {
        for (var round = next(); !round.isEmpty(); round = next()) {
            var asked = round;
            var answers = leader.apply(round.stream().map(Waiting::question).toList());
            if (!answers.isDone()) {
                var _ =
                        answers.thenAccept(
                                known -> {
                                    if (end(asked, known)) {
                                        go();
                                    }
                                });
                return;
            }
            if (!end(asked, answers.join())) {
                return;
            }
        }
    }

    private synchronized List<Waiting<Q>> next() {
        if (!underWay.isEmpty()) {
            return List.of();
        }
        var round = new ArrayList<Waiting<Q>>();
        while (round.size() < limits.perRound && !waiting.isEmpty()) {
            round.add(waiting.remove());
        }
        underWay = round;
        return round;
    }

    /**
 * Completes or requeues a batch. Returns whether the leader responded.
 */
    private boolean end(List<Waiting<Q>> round, Optional<List<LeaseAnswer>> answers) {
        var known = answers.filter(list -> list.size() == round.size());
        boolean stopped;
        synchronized (this) {
            underWay = List.of();
            stopped = closed;
            if (known.isPresent()) {
                count -= round.size();
            } else if (!closed) {
                round.reversed().forEach(waiting::addFirst);
            }
        }
        if (known.isPresent()) {
            for (int i = 0; i < round.size(); i++) {
                round.get(i).future.complete(known.get().get(i));
            }
        } else if (stopped) {
            round.forEach(Rounds::stopped);
        }
        return known.isPresent();
    }

    private static void stopped(Waiting<?> each) {
        each.future.complete(new LeaseAnswer.Failed(Refusal.STOPPED));
    }
}
