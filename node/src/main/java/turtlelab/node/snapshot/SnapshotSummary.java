package turtlelab.node.snapshot;

import java.util.List;

/**
 * The result of validating a file, with the numbers of {@code snapshot status}.
 *
 * @param hash of all entries
 * @param entries of all kinds, so more than the number of keys
 * @param bytes without the checksum
 * @param warnings to show on restore
 */
public record SnapshotSummary(long hash, long revision, long entries, long bytes, List<String> warnings) {}
