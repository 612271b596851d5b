package turtlelab.labctl.discovery;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.join.base.Clock;
import turtlelab.labctl.discovery.Token.Event;
import turtlelab.labctl.discovery.Token.Node;

/**
 * The in-memory store of discovery tokens, with etcd-style indexes. Tokens expire. Thread-safe; a waiting request does not block others.
 */
public final class Tokens {
    private static final int MOST_TOKENS = 10_000;
    private static final int MOST_ENTRIES = 1_000;
    private static final int TOKEN_BYTES = 16;

    private final Map<String, Token> tokens = new HashMap<>();
    private final Settings settings;
    private final Clock time;
    private final Supplier<String> names;
    private long index;

    /**
 * The store's settings.
 * @param ttl lifetime of a token
 * @param stale listings omit entries younger than this; zero for none
 */
    public record Settings(Duration ttl, Duration stale) {}

    /**
 * Creates an empty store that generates random tokens.
 */
    public Tokens(Settings settings, Clock time) {
        this(settings, time, Tokens::random);
    }

    Tokens(Settings settings, Clock time, Supplier<String> names) {
        this.settings = settings;
        this.time = time;
        this.names = names;
    }

    private static String random() {
        var bytes = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /**
 * The result of a request.
 */
    sealed interface Answer {
        /** The service's index at that moment. */
        long index();

        record Listed(List<Node> nodes, long created, long index) implements Answer {}

        record Found(Node node, long index) implements Answer {}

        record Size(int size, long created, long index) implements Answer {}

        record Happened(Event event, long index) implements Answer {}

        record NotFound(long index) implements Answer {}

        record Exists(long index) implements Answer {}

        /**
 * The wait timed out without an event.
 */
        record Quiet(long index) implements Answer {}

        record Refused(String why, long index) implements Answer {}
    }

    /**
 * Creates a token for a cluster of this size.
 */
    public synchronized Optional<String> create(int size) {
        forgetOld();
        if (tokens.size() >= MOST_TOKENS) {
            return Optional.empty();
        }
        var name = names.get();
        tokens.put(name, new Token(size, ++index, time.nanos()));
        return Optional.of(name);
    }

    synchronized int count() {
        forgetOld();
        return tokens.size();
    }

    synchronized Answer size(String name) {
        return of(name).<Answer>map(token -> new Answer.Size(token.size, token.createdIndex, index))
                .orElseGet(this::notFound);
    }

    synchronized Answer list(String name) {
        var bornBefore = time.nanos() - settings.stale().toNanos();
        return of(name).<Answer>map(
                        token ->
                                new Answer.Listed(
                                        token.nodes(bornBefore), token.createdIndex, index))
                .orElseGet(this::notFound);
    }

    synchronized Answer get(String name, String id) {
        return of(name).flatMap(token -> token.node(id))
                .<Answer>map(node -> new Answer.Found(node, index))
                .orElseGet(this::notFound);
    }

    /**
 * Writes an entry.
 * @param mustExist whether the entry must exist or be absent; empty for no condition
 */
    synchronized Answer put(String name, String id, String value, Optional<Boolean> mustExist) {
        var token = of(name).orElse(null);
        if (token == null) {
            return notFound();
        }
        boolean isThere = token.node(id).isPresent();
        if (isThere && mustExist.filter(it -> !it).isPresent()) {
            return new Answer.Exists(index);
        }
        if (!isThere && mustExist.filter(it -> it).isPresent()) {
            return notFound();
        }
        if (!isThere && token.count() >= MOST_ENTRIES) {
            return new Answer.Refused("this token has " + MOST_ENTRIES + " entries", index);
        }
        var event = token.put(id, value, ++index, time.nanos());
        notifyAll();
        return new Answer.Happened(event, index);
    }

    synchronized Answer delete(String name, String id) {
        var token = of(name).orElse(null);
        var node = token == null ? null : token.node(id).orElse(null);
        if (token == null || node == null) {
            return notFound();
        }
        var event = token.delete(node, ++index);
        notifyAll();
        return new Answer.Happened(event, index);
    }

    synchronized boolean forget(String name) {
        notifyAll();
        return tokens.remove(name) != null;
    }

    /**
 * Waits for the first event at or after the index.
 */
    synchronized Answer await(String name, long fromIndex, Duration limit)
            throws InterruptedException {
        var end = time.nanos() + limit.toNanos();
        while (true) {
            var token = of(name).orElse(null);
            if (token == null) {
                return notFound();
            }
            var event = token.event(fromIndex);
            if (event.isPresent()) {
                return new Answer.Happened(event.get(), index);
            }
            var left = Duration.ofNanos(end - time.nanos()).toMillis();
            if (left <= 0) {
                return new Answer.Quiet(index);
            }
            wait(left);
        }
    }

    synchronized long index() {
        return index;
    }

    private Optional<Token> of(String name) {
        forgetOld();
        return Optional.ofNullable(tokens.get(name));
    }

    private Answer notFound() {
        return new Answer.NotFound(index);
    }

    private void forgetOld() {
        var now = time.nanos();
        tokens.values().removeIf(token -> now - token.bornNanos > settings.ttl().toNanos());
    }
}
