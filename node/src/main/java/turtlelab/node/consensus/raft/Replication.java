package turtlelab.node.consensus.raft;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.raft.tracker.Progress;
import turtlelab.node.consensus.raft.tracker.Quorum;

/** The leader's side of log replication (thesis 3.5). It tracks each peer's progress and decides what to send. */
final class Replication {
    /** How long entries are kept for a member that was catching up and has fallen silent. */
    private static final int MAX_SILENT_ELECTIONS = 10;

    private final RaftState state;

    /** The progress of every member but the leader itself, including the learners. */
    private final Map<MemberId, Progress> peers = new TreeMap<>();

    /** The number of the latest heartbeat round. Rounds begin at 1; a heartbeat with round 0 asks for no response. */
    private long round;

    Replication(RaftState state) {
        this.state = state;
        syncMembers(false);
    }

    Map<MemberId, Progress> peers() {
        return peers;
    }

    @Nullable
    Progress of(MemberId peer) {
        return peers.get(peer);
    }

    /** Matches the tracked peers to the membership. A newly added member starts as active. */
    void syncMembers(boolean active) {
        var members = state.membership().members().keySet();
        peers.keySet().retainAll(members);
        for (var id : members) {
            if (!id.equals(state.self())) {
                peers.computeIfAbsent(id, _ -> newProgress(active));
            }
        }
    }

    /** A leader first assumes that a peer has its whole log, and goes back from there if the peer refuses (3.5). */
    private Progress newProgress(boolean active) {
        var limits = state.config.limits();
        return new Progress(state.log.lastIndex() + 1, active, limits.inFlightAppends(), limits.inFlightBytes());
    }

    /** The highest index that a majority of voters has on disk. */
    long quorumMatch() {
        var voters = state.voters();
        var matches = new long[voters.size()];
        for (int i = 0; i < matches.length; i++) {
            matches[i] = matchOf(voters.get(i));
        }
        return Quorum.committed(matches);
    }

    /** Whether a majority of voters, this node included, was heard within the election timeout. */
    boolean quorumActive() {
        return majority(Progress::active);
    }

    /** Whether a quorum acknowledged this heartbeat round or a later one. */
    boolean quorumAcked(long since) {
        return majority(progress -> progress.lastRound() >= since);
    }

    /** Starts a new round of heartbeats and returns its number. */
    long broadcastHeartbeat() {
        round++;
        peers.forEach((peer, progress) -> state.out.send(heartbeat(peer, progress, round)));
        return round;
    }

    /** Called every heartbeat interval; retries appends that may have been lost. */
    void tick() {
        for (var peer : peers.entrySet()) {
            var progress = peer.getValue();
            if (progress.stalled(state.log.lastIndex())) {
                retry(peer.getKey(), progress);
            }
            progress.onHeartbeatInterval();
            if (hasCaughtUp(progress)
                    || progress.silentTicks() > (long) MAX_SILENT_ELECTIONS * state.config.electionTicks()) {
                progress.endCatchUp();
            }
        }
    }

    /** Sends what each member lacks, as far as its window is open. */
    void flush() {
        for (var peer : peers.entrySet()) {
            var progress = peer.getValue();
            while (needsAppend(progress) && progress.maySend()) {
                if (!sendEntries(peer.getKey(), progress)) {
                    break;
                }
            }
            if (progress.lagsCommit(state.commit())) {
                progress.sentCommit(state.commit());
                state.out.send(heartbeat(peer.getKey(), progress, 0));
            }
        }
    }

    boolean isAnyCatchingUp() {
        for (var progress : peers.values()) {
            if (progress.isCatchingUp()) {
                return true;
            }
        }
        return false;
    }

    /** Whether the peer has been sent all committed entries, and has acknowledged those that it lacked. */
    private boolean hasCaughtUp(Progress progress) {
        return progress.state() == Progress.State.REPLICATE
                && progress.next() > state.commit()
                && progress.match() >= progress.catchUpGoal();
    }

    private long matchOf(MemberId voter) {
        if (voter.equals(state.self())) {
            return state.rules.ownMatch(state.unstable.persisted(), state.log.lastIndex());
        }
        var progress = peers.get(voter);
        return progress == null ? 0 : progress.match();
    }

    private boolean majority(Predicate<Progress> condition) {
        int yes = 0;
        for (var voter : state.voters()) {
            var progress = peers.get(voter);
            if (progress == null ? voter.equals(state.self()) : condition.test(progress)) {
                yes++;
            }
        }
        return yes >= Quorum.size(state.voters().size());
    }

    private boolean needsAppend(Progress progress) {
        return progress.next() <= state.log.lastIndex() || progress.state() == Progress.State.PROBE;
    }

    /**
     * Sends the peer its next entries, and returns whether it did. If the leader has already dropped those entries
     * from memory, it asks the engine to send a snapshot instead (5.1).
     */
    private boolean sendEntries(MemberId peer, Progress progress) {
        long previous = progress.next() - 1;
        if (state.log.term(previous) < 0) {
            if (!progress.active()) {
                return false;
            }
            progress.awaitSnapshot(state.log.lastIndex());
            state.out.snapshotWanted(peer);
            return false;
        }
        var entries = entriesFrom(progress);
        progress.sent(previous + entries.size(), bytesOf(entries), state.commit());
        state.out.send(append(peer, previous, entries));
        return true;
    }

    /** An inactive member gets one entry at a time, since the append will probably be lost. */
    private List<RaftEntry> entriesFrom(Progress progress) {
        int bytes = progress.active() ? state.config.limits().appendBytes() : 0;
        return state.log.slice(progress.next(), state.log.lastIndex(), bytes);
    }

    private static long bytesOf(List<RaftEntry> entries) {
        long bytes = 0;
        for (var entry : entries) {
            bytes += entry.size();
        }
        return bytes;
    }

    /**
     * Sends an empty append to learn the member's progress, since all in-flight appends may be
     * lost. If the log was truncated past that point, probes again, which leads to a snapshot.
     */
    private void retry(MemberId peer, Progress progress) {
        long previous = progress.next() - 1;
        if (state.log.term(previous) >= 0) {
            state.out.send(append(peer, previous, List.of()));
        } else {
            progress.probe(progress.match() + 1);
        }
    }

    private RaftMessage append(MemberId peer, long previous, List<RaftEntry> entries) {
        var position = new LogPosition(previous, state.log.term(previous));
        return new RaftMessage.AppendEntries(state.self(), peer, state.term(), position, entries, state.commit());
    }

    private RaftMessage heartbeat(MemberId peer, Progress progress, long number) {
        long commit = state.rules.heartbeatCommit(state.commit(), progress.match());
        return new RaftMessage.Heartbeat(state.self(), peer, state.term(), commit, number);
    }
}
