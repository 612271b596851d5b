package turtlelab.judge.member;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import turtlelab.judge.history.Change;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;

/**
 * A proxy that injects an {@link Sin} at the first opportunity, and then at every hundredth.
 */
final class Sinner implements Member {

    private static final int EVERY = 100;

    private final Sin sin;
    private final Member member;
    private final AtomicLong chances = new AtomicLong();
    private final AtomicLong revision = new AtomicLong();
    private final Map<Request, Reply> earlier = new ConcurrentHashMap<>();

    Sinner(Sin sin, Member member) {
        this.sin = sin;
        this.member = member;
    }

    private boolean commits(Sin which) {
        return sin == which && chances.getAndIncrement() % EVERY == 0;
    }

    @Override
    public Reply send(Request request) {
        var reply =
                switch (request.verb()) {
                    case GET -> read(request);
                    case PUT -> put(request);
                    case LOCK ->
                            commits(Sin.DOUBLE_LOCK)
                                    ? Reply.at(revision.get(), false, List.of())
                                    : member.send(request);
                    default -> member.send(request);
                };
        revision.accumulateAndGet(reply.revision(), Math::max);
        return reply;
    }

    private Reply read(Request request) {
        var old = earlier.get(request);
        if (old != null && old.revision() + 10 < revision.get() && commits(Sin.STALE_READ)) {
            return old;
        }
        var reply = member.send(request);
        if (reply.answered() && !reply.seen().isEmpty() && earlier.size() < EVERY) {
            earlier.putIfAbsent(request, reply);
        }
        return reply;
    }

    private Reply put(Request request) {
        if (revision.get() > 0 && commits(Sin.LOST_WRITE)) {
            return Reply.at(revision.get() + 1, true, List.of());
        }
        var reply = member.send(request);
        if (!reply.answered()) {
            return reply;
        }
        if (commits(Sin.DUPLICATE_WRITE)) {
            member.send(request);
        }
        if (request.lease() != 0 && commits(Sin.EARLY_LEASE_EXPIRY)) {
            member.send(Request.withLease(Request.Verb.REVOKE, request.lease()));
        }
        return commits(Sin.FAILED_WRITE_APPLIED)
                ? Reply.none(Reply.Outcome.FAILED, "no connection")
                : reply;
    }

    @Override
    public void watch(long from, Consumer<List<Change>> told) {
        member.watch(
                from,
                changes -> {
                    if (!commits(Sin.MISSING_EVENT)) {
                        told.accept(changes);
                    }
                });
    }

    @Override
    public String name() {
        return member.name();
    }

    @Override
    public OptionalLong leads() {
        return member.leads();
    }

    @Override
    public Optional<Sum> hash(long upTo) {
        return member.hash(upTo);
    }

    @Override
    public void close() {
        member.close();
    }
}
