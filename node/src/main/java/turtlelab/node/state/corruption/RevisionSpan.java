package turtlelab.node.state.corruption;

import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A span of the v3 history in write order, limited by a cost that is the same on every member.
 *
 * @param from the packed revision of the first version; 0 for the beginning
 * @param maxBytes the limit in bytes, with {@link #VERSION_BYTES} added per version
 */
public record RevisionSpan(long from, long maxBytes) {
    /** The cost of finding a version, in bytes read. */
    public static final int VERSION_BYTES = 512;

    /** The span from a revision on, up to the limit. */
    public static RevisionSpan since(long revision, long maxBytes) {
        return new RevisionSpan(PackedRevision.revision(Math.max(0, revision), 0, false), maxBytes);
    }

    /**
     * The hash of a span.
     *
     * @param next where the next span starts; 0 at the end
     * @param compacted the compacted revision; hashes are comparable only if it is equal
     */
    public record Hash(int crc, long next, long compacted) {}
}
