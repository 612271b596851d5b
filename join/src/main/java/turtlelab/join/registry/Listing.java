package turtlelab.join.registry;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A token's entries in registration order.
 * @param index the service's index at that time, after which a watch resumes
 */
public record Listing(List<Entry> entries, long index) {
    public Listing {
        entries = entries.stream().sorted(Comparator.comparingLong(Entry::createdIndex)).toList();
    }

    /**
 * The earliest entries, which form the cluster.
 */
    Listing first(int size) {
        return new Listing(entries.subList(0, Math.min(size, entries.size())), index);
    }

    boolean has(String id) {
        return entries.stream().anyMatch(entry -> entry.id().equals(id));
    }

    /**
 * All values joined as an initial cluster.
 */
    String initialCluster() {
        return entries.stream().map(Entry::value).collect(Collectors.joining(","));
    }
}
