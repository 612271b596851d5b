package turtlelab.node.night.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import turtlelab.node.night.cluster.Held;
import turtlelab.node.night.cluster.Portrait;

/**
 * A client that puts, deletes, swaps and reads a few keys of its own. Not thread-safe.
 */
final class Writer implements Client {
    private static final int KEYS = 12;
    private static final int LARGE = 100_000;
    private static final int ONE_IS_LARGE = 20;
    private static final int SMALL = 4_000;

    private final Keys keys;
    private final Ledger ledger;
    private final RandomGenerator chance;
    private final List<String> names = new ArrayList<>();
    private final Map<String, Memory> memories = new TreeMap<>();
    private long written;

    /**
 * Creates a writer.
 * @param prefix of all its keys
 */
    Writer(String prefix, Keys keys, Ledger ledger, RandomGenerator chance) {
        this.keys = keys;
        this.ledger = ledger;
        this.chance = chance;
        for (int i = 0; i < KEYS; i++) {
            names.add(prefix + i);
            memories.put(prefix + i, new Memory(prefix + i));
        }
    }

    @Override
    public void act() {
        var key = names.get(chance.nextInt(KEYS));
        switch (chance.nextInt(10)) {
            case 0 -> note(key, Optional.empty(), keys.delete(key));
            case 1, 2 -> read(key);
            case 3, 4, 5 -> swap(key);
            default -> {
                var value = value();
                note(key, Optional.of(value), keys.put(key, value));
            }
        }
    }

    private Optional<Held> read(String key) {
        if (keys.get(key) instanceof Keys.Seen.Found(var held)) {
            ledger.complain(memory(key).complaint(held).map(it -> "a linearizable read: " + it));
            return held;
        }
        return Optional.empty();
    }

    private void swap(String key) {
        var seen = read(key);
        var value = value();
        note(key, Optional.of(value), keys.swap(key, seen, value));
    }

    private void note(String key, Optional<String> value, Answer answer) {
        memory(key).note(value, ledger.note(answer));
    }

    /**
 * A unique value.
 */
    private String value() {
        written++;
        int length = chance.nextInt(ONE_IS_LARGE) == 0 ? LARGE : chance.nextInt(SMALL);
        return written + "x".repeat(length);
    }

    private Memory memory(String key) {
        return memories.computeIfAbsent(key, Memory::new);
    }

    @Override
    public List<String> judge(Portrait common) {
        var complaints = new ArrayList<String>();
        memories.forEach(
                (key, memory) -> {
                    var held = Optional.ofNullable(common.keys().get(key));
                    memory.complaint(held).ifPresent(complaints::add);
                    memory.settle(held);
                });
        return complaints;
    }

    @Override
    public void rewind(Restored to) {
        memories.forEach((key, memory) -> memory.rewind(to.of(key)));
    }
}
