package turtlelab.common.discovery;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A token's entries in registration order.
 *
 * @param index the service's index at that time, after which a watch resumes
 */
public record DiscoveryListing(List<DiscoveryEntry> entries, long index) {
    public DiscoveryListing {
        entries = entries.stream()
                .sorted(Comparator.comparingLong(DiscoveryEntry::createdIndex))
                .toList();
    }

    /** The earliest entries, which form the cluster. */
    DiscoveryListing first(int size) {
        return new DiscoveryListing(entries.subList(0, Math.min(size, entries.size())), index);
    }

    boolean has(String id) {
        return entries.stream().anyMatch(entry -> entry.id().equals(id));
    }

    /** All values joined as an initial cluster. */
    String initialCluster() {
        return entries.stream().map(DiscoveryEntry::value).collect(Collectors.joining(","));
    }
}
