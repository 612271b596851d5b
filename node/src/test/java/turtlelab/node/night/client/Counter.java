package turtlelab.node.night.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.node.night.cluster.Held;
import turtlelab.node.night.cluster.Portrait;

/**
 * A client that increments a counter by compare-and-swap. Thread-safe.
 */
final class Counter implements Client {
    private final String key;
    private final Keys keys;
    private final Ledger ledger;
    private final ConcurrentSkipListSet<Long> raised = new ConcurrentSkipListSet<>();
    private final AtomicLong unknown = new AtomicLong();
    private volatile long begin;
    private long longUnknown;

    Counter(String key, Keys keys, Ledger ledger) {
        this.key = key;
        this.keys = keys;
        this.ledger = ledger;
    }

    @Override
    public void act() {
        long least = begin + raised.size();
        if (!(keys.get(key) instanceof Keys.Seen.Found(var held))) {
            return;
        }
        long value = value(held);
        if (value < least) {
            ledger.complain(
                    Optional.of(
                            "a linearizable read of %s found %d, after it was incremented to %d"
                                    .formatted(key, value, least)));
        }
        switch (ledger.note(keys.swap(key, held, "" + (value + 1)))) {
            case Answer.Done(var revision) -> raised.add(revision);
            case Answer.Unknown _ -> unknown.incrementAndGet();
            case Answer.Refused _ -> {}
        }
    }

    private static long value(Optional<Held> held) {
        return held.map(it -> Long.parseLong(it.value())).orElse(0L);
    }

    @Override
    public List<String> judge(Portrait common) {
        var held = Optional.ofNullable(common.keys().get(key));
        long value = value(held);
        long least = begin + raised.size();
        long most = least + unknown.get() + longUnknown;
        boolean counted = held.map(it -> it.version() == 0 || it.version() == value).orElse(true);
        begin = value;
        raised.clear();
        longUnknown = unknown.getAndSet(0);
        return least <= value && value <= most && counted
                ? List.of()
                : List.of(
                        "counter %s has %s, but expected %d, or up to %d with indeterminate writes"
                                .formatted(
                                        key,
                                        held.map(Held::toString).orElse("nothing"),
                                        least,
                                        most));
    }

    @Override
    public void rewind(Restored to) {
        var later = raised.tailSet(to.of(key), false);
        unknown.addAndGet(later.size());
        later.clear();
    }
}
