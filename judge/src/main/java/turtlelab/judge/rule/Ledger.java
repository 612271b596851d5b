package turtlelab.judge.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.judge.history.Change;

/**
 * A model of the store at each revision, built from the events of all watches.
 */
final class Ledger {

    private final List<Entry> all = new ArrayList<>();
    private final NavigableMap<String, List<Entry>> byKey = new TreeMap<>();

    /**
 * A change, with the history line that first reported it.
 */
    static final class Entry {
        final Change change;
        final int line;
        final long heard;

        /**
 * A bit for each member whose watch delivered the change.
 */
        long tellers;

        /** The line of the operation that made it; 0 while none is known. */
        int author;

        private Entry(Change change, int line, long heard) {
            this.change = change;
            this.line = line;
            this.heard = heard;
        }

        long revision() {
            return change.revision();
        }
    }

    /**
 * The entry for this revision and key, created if absent.
 */
    Entry enter(Change told, int line, long heard) {
        var ofKey = byKey.computeIfAbsent(told.key(), _ -> new ArrayList<>());
        int place = after(ofKey, told.revision());
        if (place > 0 && ofKey.get(place - 1).revision() == told.revision()) {
            return ofKey.get(place - 1);
        }
        var sharedKey = ofKey.isEmpty() ? told.key() : ofKey.getFirst().change.key();
        var entry =
                new Entry(
                        new Change(
                                told.revision(),
                                sharedKey,
                                told.value(),
                                told.version(),
                                told.lease()),
                        line,
                        heard);
        ofKey.add(place, entry);
        all.add(after(all, told.revision()), entry);
        return entry;
    }

    /**
 * All entries in revision order.
 */
    List<Entry> entries() {
        return all;
    }

    /**
 * The highest known revision.
 */
    long horizon() {
        return all.isEmpty() ? 0 : all.getLast().revision();
    }

    List<Entry> madeBy(long revision) {
        return all.subList(after(all, revision - 1), after(all, revision));
    }

    /** The last change of a key, up to a revision. */
    Optional<Entry> last(String key, long revision) {
        var ofKey = byKey.getOrDefault(key, List.of());
        int place = after(ofKey, revision);
        return place == 0 ? Optional.empty() : Optional.of(ofKey.get(place - 1));
    }

    /**
 * The last change of a key up to a revision, unless it is a delete.
 */
    Optional<Entry> living(String key, long revision) {
        return last(key, revision).filter(it -> !it.change.deletes());
    }

    /** The lease that the key had before this change; 0 for none. */
    long leaseBefore(Entry entry) {
        return living(entry.change.key(), entry.revision() - 1)
                .map(it -> it.change.lease())
                .orElse(0L);
    }

    /** The keys that a read of a {@link Request} may find. */
    Set<String> keys(String read) {
        return read.endsWith("/")
                ? byKey.subMap(read, read + Character.MAX_VALUE).keySet()
                : Set.of(read);
    }

    private static int after(List<Entry> entries, long revision) {
        return Sorted.countUpTo(entries, Entry::revision, revision);
    }
}
