package turtlelab.node.consensus.engine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.raft.Raft;
import turtlelab.node.consensus.raft.RaftInput;
import turtlelab.node.consensus.raft.tracker.Progress;

/**
 * A tracker of the followers that were sent a snapshot. Until one has caught up, the WAL keeps the
 * entries after its snapshot, and a {@link LogBackfill} sends those that have left memory. So one
 * snapshot is enough, however much is written meanwhile.
 */
final class CatchUpTracker {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUpTracker.class);

    /** etcd's default quota: on a link faster than the writers, less than a snapshot piles up. */
    private static final long MAX_BACKLOG_BYTES = 2L << 30;

    private final EngineConfig config;
    private final EnginePorts ports;
    private final Raft raft;
    private final Map<MemberId, CatchUp> followers = new TreeMap<>();
    private long applied;

    private static final class CatchUp {
        private final LogPosition snapshot;
        private long backlogBytes;
        private boolean isAbandoned;
        private @Nullable LogBackfill backfill;

        CatchUp(LogPosition snapshot) {
            this.snapshot = snapshot;
        }
    }

    CatchUpTracker(EngineConfig config, EnginePorts ports, Raft raft) {
        this.config = config;
        this.ports = ports;
        this.raft = raft;
    }

    /** Begins to keep the entries after a snapshot that is being sent. */
    void begin(MemberId to, LogPosition snapshot) {
        var follower = new CatchUp(snapshot);
        // The WAL returns only entries of this leader's term. Memory may still have the others.
        follower.isAbandoned = snapshot.term() != raft.hardState().term();
        applied = Math.max(applied, snapshot.index());
        followers.put(to, follower);
    }

    /** Starts sending from the WAL what the core no longer has; false if it takes a snapshot. */
    boolean tryBackfill(MemberId to, long transfer) {
        var follower = followers.get(to);
        var progress = raft.progressOf(to);
        if (follower == null || progress == null || progress.next() <= follower.snapshot.index()) {
            return false;
        }
        if (follower.isAbandoned) {
            LOG.warn("{} needs another snapshot: the entries after the last one are gone", to);
            return false;
        }
        var route = new OutgoingSnapshot.Route(config.raft().self(), to, follower.snapshot.term(), transfer);
        follower.backfill = new LogBackfill(config, ports, route, progress.next() - 1);
        return true;
    }

    /** The highest index that the WAL may release. */
    long maxReleasable() {
        long upTo = Long.MAX_VALUE;
        for (var follower : followers.entrySet()) {
            var progress = raft.progressOf(follower.getKey());
            if (progress != null && !follower.getValue().isAbandoned) {
                upTo = Math.min(
                        upTo,
                        Math.max(progress.match(), follower.getValue().snapshot.index()));
            }
        }
        return upTo;
    }

    void applied(long upTo) {
        applied = upTo;
    }

    void read(EngineEvent.EntriesRead read) {
        followers.forEach((to, follower) -> {
            var backfill = follower.backfill;
            if (backfill == null || backfill.transfer() != read.transfer()) {
                return;
            }
            if (read.entries().isEmpty()) {
                abandon(to, follower);
            } else {
                backfill.send(read.entries());
                follower.backlogBytes -= bytesOf(read.entries());
            }
        });
    }

    void refused(RaftMessage.AppendRefused refused) {
        var follower = followers.get(refused.from());
        var progress = raft.progressOf(refused.from());
        if (follower != null
                && progress != null
                && follower.backfill != null
                && follower.backfill.isLost(refused, progress.match())) {
            endBackfill(refused.from(), follower);
        }
    }

    void tick() {
        followers.forEach((to, follower) -> {
            var progress = raft.progressOf(to);
            if (progress == null || !progress.active()) {
                endBackfill(to, follower);
            } else if (follower.backfill != null) {
                follower.backfill.tick();
            }
        });
    }

    /** Follows the core after each of its batches, with the entries that it committed. */
    void advance(List<RaftEntry> committed) {
        for (var each = followers.entrySet().iterator(); each.hasNext(); ) {
            var follower = each.next();
            var progress = raft.progressOf(follower.getKey());
            if (progress == null || !progress.isCatchingUp()) {
                each.remove();
            } else {
                follower.getValue().backlogBytes += bytesOf(committed);
                advance(follower.getKey(), follower.getValue(), progress);
            }
        }
    }

    private void advance(MemberId to, CatchUp follower, Progress progress) {
        if (progress.state() != Progress.State.SNAPSHOT) {
            follower.backfill = null;
        }
        if (follower.backlogBytes > MAX_BACKLOG_BYTES && !follower.isAbandoned) {
            LOG.warn("{} does not catch up: its link or disk is slower than the writers", to);
            abandon(to, follower);
        }
        if (follower.backfill != null) {
            follower.backfill.advance(progress.match(), applied);
        }
    }

    /** Forgets all followers, because the role or term has changed. */
    void clear() {
        followers.clear();
    }

    boolean isIdle() {
        return followers.isEmpty();
    }

    private void abandon(MemberId to, CatchUp follower) {
        follower.isAbandoned = true;
        endBackfill(to, follower);
    }

    /** The core probes again from the follower's last acknowledgement. */
    private void endBackfill(MemberId to, CatchUp follower) {
        if (follower.backfill != null) {
            follower.backfill = null;
            raft.step(new RaftInput.SnapshotSent(to, 0));
        }
    }

    private static long bytesOf(List<RaftEntry> entries) {
        return entries.stream().mapToLong(RaftEntry::size).sum();
    }
}
