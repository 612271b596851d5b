package turtlelab.node.consensus.engine;

import turtlelab.node.consensus.raft.RaftConfig;
import turtlelab.node.consensus.raft.RaftRules;

/**
 * The configuration of an engine.
 *
 * @param chunkBytes the size of snapshot chunks
 * @param chunksInFlight the maximum of unacknowledged chunks
 * @param snapshotBytesPerTick the maximum read from one snapshot per tick
 * @param keptInLog entries that stay on disk although the state has them, for slow followers
 */
public record EngineConfig(
        RaftConfig raft, RaftRules rules, int chunkBytes, int chunksInFlight, int snapshotBytesPerTick, int keptInLog) {

    /**
     * Chunks of 256 KiB, four in flight, 50 MB/s at ticks of 10 ms, 5000 entries kept as in etcd.
     */
    public static EngineConfig defaults(RaftConfig raft) {
        return new EngineConfig(raft, RaftRules.STRICT, 256 << 10, 4, 512 << 10, 5_000);
    }

    public EngineConfig withRules(RaftRules other) {
        return new EngineConfig(raft, other, chunkBytes, chunksInFlight, snapshotBytesPerTick, keptInLog);
    }

    /** A copy whose window may grow as large as that of appends, for links with high latency. */
    public EngineConfig withLargeWindow() {
        int chunks = Math.max(chunksInFlight, raft.limits().inFlightBytes() / chunkBytes);
        return new EngineConfig(raft, rules, chunkBytes, chunks, snapshotBytesPerTick, keptInLog);
    }

    /** A copy with another chunk size and log retention. */
    public EngineConfig withSnapshots(int chunk, int kept) {
        return new EngineConfig(raft, rules, chunk, chunksInFlight, snapshotBytesPerTick, kept);
    }
}
