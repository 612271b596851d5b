package turtlelab.node.soak.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.node.soak.cluster.MemberDump;
import turtlelab.node.soak.cluster.SoakKeyState;

/** A client that increments a counter by compare-and-swap. Thread-safe. */
final class SoakCounterClient implements SoakClient {
    private final String key;
    private final SoakKeys keys;
    private final WriteStats writeStats;
    private final ConcurrentSkipListSet<Long> raised = new ConcurrentSkipListSet<>();
    private final AtomicLong unknown = new AtomicLong();
    private volatile long begin;
    private long longUnknown;

    SoakCounterClient(String key, SoakKeys keys, WriteStats writeStats) {
        this.key = key;
        this.keys = keys;
        this.writeStats = writeStats;
    }

    @Override
    public void act() {
        long least = begin + raised.size();
        if (!(keys.get(key) instanceof SoakKeys.ReadResult.Found(var state))) {
            return;
        }
        long value = value(state);
        if (value < least) {
            writeStats.report(Optional.of(
                    "a linearizable read of %s found %d, after it was incremented to %d".formatted(key, value, least)));
        }
        switch (writeStats.count(keys.swap(key, state, "" + (value + 1)))) {
            case WriteResult.Done(var revision) -> raised.add(revision);
            case WriteResult.Unknown _ -> unknown.incrementAndGet();
            case WriteResult.Refused _ -> {}
        }
    }

    private static long value(Optional<SoakKeyState> state) {
        return state.map(it -> Long.parseLong(it.value())).orElse(0L);
    }

    @Override
    public List<String> verify(MemberDump common) {
        var state = Optional.ofNullable(common.keys().get(key));
        long value = value(state);
        long least = begin + raised.size();
        long most = least + unknown.get() + longUnknown;
        boolean counted =
                state.map(it -> it.version() == 0 || it.version() == value).orElse(true);
        begin = value;
        raised.clear();
        longUnknown = unknown.getAndSet(0);
        return least <= value && value <= most && counted
                ? List.of()
                : List.of("counter %s has %s, but expected %d, or up to %d with indeterminate writes"
                        .formatted(key, state.map(SoakKeyState::toString).orElse("nothing"), least, most));
    }

    @Override
    public void rewind(Restored to) {
        var later = raised.tailSet(to.of(key), false);
        unknown.addAndGet(later.size());
        later.clear();
    }
}
