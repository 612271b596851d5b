package turtlelab.common.client;

/** The result of HashKV: a checksum of a member's keys from its last compaction up to a revision. */
public record KeyHash(long hash, long revision, long compactRevision) {}
