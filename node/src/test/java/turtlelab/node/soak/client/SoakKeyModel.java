package turtlelab.node.soak.client;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.node.soak.cluster.SoakKeyState;

/** A model of one key, kept by its only writer. Values are unique; an empty one means deleted. */
final class SoakKeyModel {
    private final String key;
    private final TreeMap<Long, Optional<String>> acknowledged = new TreeMap<>();
    private Set<Optional<String>> unknown = new HashSet<>();

    /** Writes from before the last check, since a request may wait in a member for seconds. */
    private Set<Optional<String>> longUnknown = new HashSet<>();

    SoakKeyModel(String key) {
        this.key = key;
        acknowledged.put(0L, Optional.empty());
    }

    void addWrite(Optional<String> written, WriteResult result) {
        var value = written.map(SoakKeyState::brief);
        switch (result) {
            case WriteResult.Done(var revision) -> acknowledged.put(revision, value);
            case WriteResult.Unknown _ -> unknown.add(value);
            case WriteResult.Refused _ -> {}
        }
    }

    /** Why the key cannot have this state; empty if it can. */
    Optional<String> violation(Optional<SoakKeyState> found) {
        var last = acknowledged.lastEntry();
        var value = found.map(SoakKeyState::value);
        long revision = found.map(SoakKeyState::modified).orElse(Long.MAX_VALUE);
        boolean isLast =
                revision == last.getKey() || (found.isEmpty() && last.getValue().isEmpty());
        boolean right = isLast ? value.equals(last.getValue()) : revision > last.getKey() && mayBe(value);
        return right
                ? Optional.empty()
                : Optional.of("key %s has %s, but %s was acknowledged at %d, and nothing later"
                        .formatted(
                                key,
                                found.map(SoakKeyState::toString).orElse("nothing"),
                                last.getValue().map(it -> '"' + it + '"').orElse("its deletion"),
                                last.getKey()));
    }

    private boolean mayBe(Optional<String> value) {
        return unknown.contains(value) || longUnknown.contains(value);
    }

    /** Records the state that was read while no client writes. */
    void settle(Optional<SoakKeyState> found) {
        var last = acknowledged.lastEntry();
        acknowledged.clear();
        acknowledged.put(found.map(SoakKeyState::modified).orElse(last.getKey()), found.map(SoakKeyState::value));
        longUnknown = unknown;
        unknown = new HashSet<>();
    }

    /** Marks writes that were acknowledged after this revision as possibly lost. */
    void rewind(long revision) {
        var later = acknowledged.tailMap(revision, false);
        unknown.addAll(later.values());
        later.clear();
    }
}
