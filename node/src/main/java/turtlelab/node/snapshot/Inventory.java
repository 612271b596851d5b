package turtlelab.node.snapshot;

import java.util.List;

/**
 * What a look at all of a file has found; its numbers are those of {@code snapshot status}.
 *
 * @param hash of all entries
 * @param entries of all kinds; more than there are keys
 * @param bytes without the checksum
 * @param warnings what somebody who restores it should know
 */
public record Inventory(
        long hash, long revision, long entries, long bytes, List<String> warnings) {}
