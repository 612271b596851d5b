package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.checker.history.ObservedChange;

/** A model of the store at each revision, built from the events of all watches. */
final class RevisionModel {

    private final List<Entry> all = new ArrayList<>();
    private final NavigableMap<String, List<Entry>> byKey = new TreeMap<>();

    /** A change, with the history line that first reported it. */
    static final class Entry {
        final ObservedChange change;
        final int line;
        final long observedAt;

        /** A bit for each member whose watch delivered the change. */
        long deliveredBy;

        /** The line of the operation that made it; 0 while none is known. */
        int writerLine;

        private Entry(ObservedChange change, int line, long observedAt) {
            this.change = change;
            this.line = line;
            this.observedAt = observedAt;
        }

        long revision() {
            return change.revision();
        }
    }

    /** The entry for this revision and key, created if absent. */
    Entry add(ObservedChange event, int line, long observedAt) {
        var ofKey = byKey.computeIfAbsent(event.key(), _ -> new ArrayList<>());
        int index = after(ofKey, event.revision());
        if (index > 0 && ofKey.get(index - 1).revision() == event.revision()) {
            return ofKey.get(index - 1);
        }
        var sharedKey = ofKey.isEmpty() ? event.key() : ofKey.getFirst().change.key();
        var entry =
                new Entry(
                        new ObservedChange(
                                event.revision(),
                                sharedKey,
                                event.value(),
                                event.version(),
                                event.lease()),
                        line,
                        observedAt);
        ofKey.add(index, entry);
        all.add(after(all, event.revision()), entry);
        return entry;
    }

    /** All entries in revision order. */
    List<Entry> entries() {
        return all;
    }

    /** The highest known revision. */
    long lastRevision() {
        return all.isEmpty() ? 0 : all.getLast().revision();
    }

    List<Entry> changesAt(long revision) {
        return all.subList(after(all, revision - 1), after(all, revision));
    }

    /** The last change of a key, up to a revision. */
    Optional<Entry> last(String key, long revision) {
        var ofKey = byKey.getOrDefault(key, List.of());
        int index = after(ofKey, revision);
        return index == 0 ? Optional.empty() : Optional.of(ofKey.get(index - 1));
    }

    /** The last change of a key up to a revision, unless it is a delete. */
    Optional<Entry> live(String key, long revision) {
        return last(key, revision).filter(it -> !it.change.deletes());
    }

    /** The lease that the key had before this change; 0 for none. */
    long leaseBefore(Entry entry) {
        return live(entry.change.key(), entry.revision() - 1)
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
        return SortedLists.countUpTo(entries, Entry::revision, revision);
    }
}
