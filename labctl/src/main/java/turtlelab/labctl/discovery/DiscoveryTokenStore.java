package turtlelab.labctl.discovery;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.common.base.Clock;
import turtlelab.labctl.discovery.DiscoveryToken.Event;
import turtlelab.labctl.discovery.DiscoveryToken.Node;

/**
 * The in-memory store of discovery tokens, with etcd-style indexes. Tokens expire. Thread-safe; a
 * waiting request does not block others.
 */
public final class DiscoveryTokenStore {
    private static final int MAX_TOKENS = 10_000;
    private static final int MAX_ENTRIES = 1_000;
    private static final int TOKEN_BYTES = 16;

    private final Map<String, DiscoveryToken> tokens = new HashMap<>();
    private final Settings settings;
    private final Clock time;
    private final Supplier<String> names;
    private long index;

    /**
     * The store's settings.
     *
     * @param ttl lifetime of a token
     * @param stale listings omit entries younger than this; zero for none
     */
    public record Settings(Duration ttl, Duration stale) {}

    /** Creates an empty store that generates random tokens. */
    public DiscoveryTokenStore(Settings settings, Clock time) {
        this(settings, time, DiscoveryTokenStore::random);
    }

    DiscoveryTokenStore(Settings settings, Clock time, Supplier<String> names) {
        this.settings = settings;
        this.time = time;
        this.names = names;
    }

    private static String random() {
        var bytes = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** The result of a request. */
    sealed interface Result {
        /** The service's index at that moment. */
        long index();

        record Listed(List<Node> nodes, long created, long index) implements Result {}

        record Found(Node node, long index) implements Result {}

        record Size(int size, long created, long index) implements Result {}

        record Changed(Event event, long index) implements Result {}

        record NotFound(long index) implements Result {}

        record Exists(long index) implements Result {}

        /** The wait timed out without an event. */
        record TimedOut(long index) implements Result {}

        record Refused(String why, long index) implements Result {}
    }

    /** Creates a token for a cluster of this size. */
    public synchronized Optional<String> create(int size) {
        removeExpired();
        if (tokens.size() >= MAX_TOKENS) {
            return Optional.empty();
        }
        var name = names.get();
        tokens.put(name, new DiscoveryToken(size, ++index, time.nanos()));
        return Optional.of(name);
    }

    synchronized int count() {
        removeExpired();
        return tokens.size();
    }

    synchronized Result size(String name) {
        return of(name).<Result>map(token -> new Result.Size(token.size, token.createdIndex, index))
                .orElseGet(this::notFound);
    }

    synchronized Result list(String name) {
        var createdBefore = time.nanos() - settings.stale().toNanos();
        return of(name).<Result>map(token -> new Result.Listed(token.nodes(createdBefore), token.createdIndex, index))
                .orElseGet(this::notFound);
    }

    synchronized Result get(String name, String id) {
        return of(name).flatMap(token -> token.node(id))
                .<Result>map(node -> new Result.Found(node, index))
                .orElseGet(this::notFound);
    }

    /**
     * Writes an entry.
     *
     * @param mustExist whether the entry must exist or be absent; empty for no condition
     */
    synchronized Result put(String name, String id, String value, Optional<Boolean> mustExist) {
        var token = of(name).orElse(null);
        if (token == null) {
            return notFound();
        }
        boolean exists = token.node(id).isPresent();
        if (exists && mustExist.filter(it -> !it).isPresent()) {
            return new Result.Exists(index);
        }
        if (!exists && mustExist.filter(it -> it).isPresent()) {
            return notFound();
        }
        if (!exists && token.count() >= MAX_ENTRIES) {
            return new Result.Refused("this token has " + MAX_ENTRIES + " entries", index);
        }
        var event = token.put(id, value, ++index, time.nanos());
        notifyAll();
        return new Result.Changed(event, index);
    }

    synchronized Result delete(String name, String id) {
        var token = of(name).orElse(null);
        var node = token == null ? null : token.node(id).orElse(null);
        if (token == null || node == null) {
            return notFound();
        }
        var event = token.delete(node, ++index);
        notifyAll();
        return new Result.Changed(event, index);
    }

    synchronized boolean remove(String name) {
        notifyAll();
        return tokens.remove(name) != null;
    }

    /** Waits for the first event at or after the index. */
    synchronized Result await(String name, long fromIndex, Duration timeout) throws InterruptedException {
        var end = time.nanos() + timeout.toNanos();
        while (true) {
            var token = of(name).orElse(null);
            if (token == null) {
                return notFound();
            }
            var event = token.event(fromIndex);
            if (event.isPresent()) {
                return new Result.Changed(event.get(), index);
            }
            var left = Duration.ofNanos(end - time.nanos()).toMillis();
            if (left <= 0) {
                return new Result.TimedOut(index);
            }
            wait(left);
        }
    }

    synchronized long index() {
        return index;
    }

    private Optional<DiscoveryToken> of(String name) {
        removeExpired();
        return Optional.ofNullable(tokens.get(name));
    }

    private Result notFound() {
        return new Result.NotFound(index);
    }

    private void removeExpired() {
        var now = time.nanos();
        tokens.values()
                .removeIf(token -> now - token.createdNanos > settings.ttl().toNanos());
    }
}
