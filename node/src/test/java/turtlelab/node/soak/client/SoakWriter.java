package turtlelab.node.soak.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import turtlelab.node.soak.cluster.MemberDump;
import turtlelab.node.soak.cluster.SoakKeyState;

/** A client that puts, deletes, swaps and reads a few keys of its own. Not thread-safe. */
final class SoakWriter implements SoakClient {
    private static final int KEYS = 12;
    private static final int LARGE = 100_000;
    private static final int ONE_IS_LARGE = 20;
    private static final int SMALL = 4_000;

    private final SoakKeys keys;
    private final WriteStats writeStats;
    private final RandomGenerator random;
    private final List<String> names = new ArrayList<>();
    private final Map<String, SoakKeyModel> memories = new TreeMap<>();
    private long written;

    /**
     * Creates a writer.
     *
     * @param prefix of all its keys
     */
    SoakWriter(String prefix, SoakKeys keys, WriteStats writeStats, RandomGenerator random) {
        this.keys = keys;
        this.writeStats = writeStats;
        this.random = random;
        for (int i = 0; i < KEYS; i++) {
            names.add(prefix + i);
            memories.put(prefix + i, new SoakKeyModel(prefix + i));
        }
    }

    @Override
    public void act() {
        var key = names.get(random.nextInt(KEYS));
        switch (random.nextInt(10)) {
            case 0 -> addWrite(key, Optional.empty(), keys.delete(key));
            case 1, 2 -> read(key);
            case 3, 4, 5 -> swap(key);
            default -> {
                var value = value();
                addWrite(key, Optional.of(value), keys.put(key, value));
            }
        }
    }

    private Optional<SoakKeyState> read(String key) {
        if (keys.get(key) instanceof SoakKeys.ReadResult.Found(var held)) {
            writeStats.report(model(key).violation(held).map(it -> "a linearizable read: " + it));
            return held;
        }
        return Optional.empty();
    }

    private void swap(String key) {
        var seen = read(key);
        var value = value();
        addWrite(key, Optional.of(value), keys.swap(key, seen, value));
    }

    private void addWrite(String key, Optional<String> value, WriteResult result) {
        model(key).addWrite(value, writeStats.count(result));
    }

    /** A unique value. */
    private String value() {
        written++;
        int length = random.nextInt(ONE_IS_LARGE) == 0 ? LARGE : random.nextInt(SMALL);
        return written + "x".repeat(length);
    }

    private SoakKeyModel model(String key) {
        return memories.computeIfAbsent(key, SoakKeyModel::new);
    }

    @Override
    public List<String> verify(MemberDump common) {
        var complaints = new ArrayList<String>();
        memories.forEach((key, model) -> {
            var held = Optional.ofNullable(common.keys().get(key));
            model.violation(held).ifPresent(complaints::add);
            model.settle(held);
        });
        return complaints;
    }

    @Override
    public void rewind(Restored to) {
        memories.forEach((key, model) -> model.rewind(to.of(key)));
    }
}
