package turtlelab.common.membership.auto.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import turtlelab.common.membership.auto.AutoClusterState;
import turtlelab.common.membership.auto.PlanAction;
import turtlelab.common.membership.auto.PlanAction.KeyOp;
import turtlelab.common.membership.auto.StoredKey;

/** The replicated key space, with leases that only a leader counts down. */
final class SimKeys {
    private record Cell(String value, long created, long modified, long ttl, long deadline) {}

    private static final long FOR_EVER = Long.MAX_VALUE;

    private final TreeMap<String, Cell> cells = new TreeMap<>();
    private long revision = 1;
    private long nextExpiry = FOR_EVER;
    private @Nullable AutoClusterState state;

    /** Applies the write if its conditions hold; returns whether they did. */
    boolean write(PlanAction.Write write, long now) {
        for (var condition : write.conditions()) {
            var cell = cells.get(condition.key());
            if ((cell == null ? 0 : cell.modified()) != condition.modified()) {
                return false;
            }
        }
        for (var keyOp : write.ops()) {
            switch (keyOp) {
                case KeyOp.Put(var key, var value) -> put(key, value, FOR_EVER, now);
                case KeyOp.PutWithTtl(var key, var value, Duration time) -> put(key, value, time.toMillis(), now);
                case KeyOp.Delete(var key) -> delete(key);
            }
        }
        return true;
    }

    void put(String key, String value, long ttl, long now) {
        revision++;
        state = null;
        var old = cells.get(key);
        var created = old == null ? revision : old.created();
        var deadline = ttl == FOR_EVER ? FOR_EVER : now + ttl;
        cells.put(key, new Cell(value, created, revision, ttl, deadline));
        nextExpiry = Math.min(nextExpiry, deadline);
    }

    void delete(String key) {
        cells.remove(key);
        state = null;
    }

    boolean has(String key) {
        return cells.containsKey(key);
    }

    String get(String key) {
        var cell = cells.get(key);
        return cell == null ? "" : cell.value();
    }

    /** A keepalive: no change of the key itself. */
    void renew(String key, long now) {
        cells.computeIfPresent(
                key, (_, it) -> new Cell(it.value(), it.created(), it.modified(), it.ttl(), now + it.ttl()));
    }

    void expire(long now) {
        if (now < nextExpiry) {
            return;
        }
        if (cells.values().removeIf(cell -> cell.deadline() <= now)) {
            state = null;
        }
        nextExpiry = cells.values().stream().mapToLong(Cell::deadline).min().orElse(FOR_EVER);
    }

    /** A new leader resets every lease to its full TTL. */
    void refreshLeases(long now) {
        cells.replaceAll((_, it) -> it.ttl() == FOR_EVER
                ? it
                : new Cell(it.value(), it.created(), it.modified(), it.ttl(), now + it.ttl()));
    }

    /** The parsed state of all keys; keepalives do not change it. */
    AutoClusterState state() {
        if (state == null) {
            state = AutoClusterState.of(all());
        }
        return state;
    }

    private List<StoredKey> all() {
        var all = new ArrayList<StoredKey>();
        cells.forEach((key, cell) -> all.add(new StoredKey(key, cell.value(), cell.created(), cell.modified())));
        return all;
    }
}
