package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.checker.history.ObservedChange;

/** A model of the store at each revision, built from the events of all watches. */
final class RevisionModel {

    private final List<Entry> all = new ArrayList<>();
    private final NavigableMap<String, List<Entry>> byKey = new TreeMap<>();
    private List<Entry> disputed = List.of();

    /** A change, with the history line that reported it earliest. */
    static final class Entry {
        final ObservedChange change;
        int line;
        long observedAt;

        /** A bit for each member whose watch delivered the change. */
        long deliveredBy;

        /** The line of the operation that made it; 0 while none is known. */
        int writerLine;

        Entry(ObservedChange change, int line, long observedAt) {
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
        var entry = new Entry(
                new ObservedChange(event.revision(), sharedKey, event.value(), event.version(), event.lease()),
                line,
                observedAt);
        ofKey.add(index, entry);
        all.add(after(all, event.revision()), entry);
        return entry;
    }

    /**
     * Drops the revision at which the watches report these different changes, and all later ones:
     * from there on the members have no common history to check against.
     */
    void endAtDivergence(Entry one, Entry other) {
        disputed = Stream.concat(changesAt(one.revision()).stream(), Stream.of(other))
                .distinct()
                .toList();
        Stream.concat(Stream.of(all), byKey.values().stream())
                .forEach(it ->
                        it.subList(after(it, one.revision() - 1), it.size()).clear());
    }

    /** The changes that any watch reported for the revision at which the members diverge. */
    List<Entry> disputed() {
        return disputed;
    }

    /** Why responses after the last revision cannot be checked. */
    String whyIncomplete() {
        return disputed.isEmpty()
                ? "no watch reached the revision of the last responses"
                : "the members diverge at revision " + disputed.getFirst().revision();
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
        return between(revision - 1, revision);
    }

    /** The changes after one revision, up to another that is not lower. */
    List<Entry> between(long revision, long upTo) {
        return all.subList(after(all, revision), after(all, upTo));
    }

    /** The first change of any key after a revision. */
    Optional<Entry> firstAfter(long revision) {
        return firstAfter(all, revision);
    }

    /** The next change of the same key. */
    Optional<Entry> next(Entry entry) {
        return firstAfter(byKey.getOrDefault(entry.change.key(), List.of()), entry.revision());
    }

    private static Optional<Entry> firstAfter(List<Entry> entries, long revision) {
        int index = after(entries, revision);
        return index == entries.size() ? Optional.empty() : Optional.of(entries.get(index));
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

    /** The keys that a read of a key or prefix may find. */
    Set<String> keys(String read) {
        return read.endsWith("/")
                ? byKey.subMap(read, read + Character.MAX_VALUE).keySet()
                : Set.of(read);
    }

    private static int after(List<Entry> entries, long revision) {
        return SortedLists.countUpTo(entries, Entry::revision, revision);
    }
}
