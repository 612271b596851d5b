package turtlelab.node.sim.disk;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a directory behind a page cache: a power loss drops any of the changes since the
 * last sync.
 *
 * @param <F> the file type
 */
final class SimulatedDirectory<F> {
    private final List<Change<F>> unsynced = new ArrayList<>();
    private final Map<String, F> durable = new TreeMap<>();
    private final Map<String, F> cached = new TreeMap<>();

    /** A create or rename; without a file, a delete. */
    private record Change<F>(
            String from, String to, @Nullable F file) {
        void applyTo(Map<String, F> names) {
            names.remove(from);
            if (file != null) {
                names.put(to, file);
            }
        }
    }

    List<String> list() {
        return List.copyOf(cached.keySet());
    }

    boolean has(String name) {
        return cached.containsKey(name);
    }

    F file(String name) {
        var file = cached.get(name);
        if (file == null) {
            throw new IllegalArgumentException("no file " + name + " among " + cached.keySet());
        }
        return file;
    }

    void create(String name, F file) {
        change(new Change<>(name, name, file));
    }

    void rename(String from, String to) {
        change(new Change<>(from, to, file(from)));
    }

    void delete(String name) {
        change(new Change<>(name, name, null));
    }

    private void change(Change<F> change) {
        change.applyTo(cached);
        unsynced.add(change);
    }

    void sync() {
        unsynced.forEach(change -> change.applyTo(durable));
        unsynced.clear();
    }

    /** Drops some unsynced changes, in the directory and in each remaining file. */
    void losePower(RandomGenerator random, Consumer<F> forget) {
        for (var change : unsynced) {
            if (random.nextBoolean()) {
                change.applyTo(durable);
            }
        }
        unsynced.clear();
        cached.clear();
        cached.putAll(durable);
        cached.values().forEach(forget);
    }

    void wipe() {
        unsynced.clear();
        durable.clear();
        cached.clear();
    }

    /** Adds a file durably, bypassing the cache. */
    void putDurably(String name, F file) {
        cached.put(name, file);
        durable.put(name, file);
    }

    /** Removes a file durably, bypassing the cache. */
    void deleteDurably(String name) {
        cached.remove(name);
        durable.remove(name);
    }

    /** A directory with copies of the files. */
    SimulatedDirectory<F> copy(UnaryOperator<F> copying) {
        var copies = new IdentityHashMap<F, F>();
        UnaryOperator<F> once = file -> copies.computeIfAbsent(file, copying);
        var copy = new SimulatedDirectory<F>();
        cached.forEach((name, file) -> copy.cached.put(name, once.apply(file)));
        durable.forEach((name, file) -> copy.durable.put(name, once.apply(file)));
        for (var change : unsynced) {
            var file = change.file() == null ? null : once.apply(change.file());
            copy.unsynced.add(new Change<>(change.from(), change.to(), file));
        }
        return copy;
    }
}
