package turtlelab.node.soak;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Counters of the performed actions. Thread-safe. */
final class SoakCounters {
    private final Map<Done, Integer> counts = new EnumMap<>(Done.class);

    /** Lines of the table. */
    enum Done {
        ROUNDS,
        KILLS,
        ORDERLY_STOPS,
        PAUSES,
        DEFRAGMENTATIONS,
        COMPACTIONS,
        SNAPSHOTS_RESTORED,
        MEMBERS_ADDED,
        MEMBERS_REPLACED,
        MEMBERS_REMOVED;

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    synchronized void count(Done done) {
        counts.merge(done, 1, Integer::sum);
    }

    synchronized int of(Done done) {
        return counts.getOrDefault(done, 0);
    }

    /** The actions that never took effect, and so were not tested. */
    List<String> missing() {
        return Stream.of(Done.values())
                .filter(it -> of(it) == 0)
                .map(Done::label)
                .toList();
    }
}
