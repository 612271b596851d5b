package turtlelab.node.consensus.raft;

import java.util.List;
import java.util.random.RandomGenerator;
import turtlelab.node.base.DataLossException;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.raft.log.LogWindow;
import turtlelab.node.consensus.raft.log.UnstableLog;
import turtlelab.node.consensus.raft.tracker.ElectionTimer;
import turtlelab.node.consensus.raft.tracker.RejectionLog;

/**
 * The state that all roles share: term, vote, log, commit and applied index, and membership (thesis Figure 3.1).
 *
 * <p>Invariant: {@code applied <= applying <= commit <= log.lastIndex()}. The first three never decrease while the
 * node runs. Only entries after {@code commit} can be replaced.
 */
final class RaftState {
    final RaftConfig config;
    final RaftRules rules;
    final LogWindow log;

    /** How much of the log, the term and the vote has reached the disk. */
    final UnstableLog unstable;

    /** The messages and results that the next {@link Ready} will hand to the engine. */
    final ReadyBuilder out;

    final ElectionTimer timer;
    final RejectionLog rejections = new RejectionLog();

    /** The thesis' currentTerm (3.3): the latest term that this node has entered. It never decreases. */
    private long term;

    /** The thesis' votedFor (3.4), or none. Invariant: once it is set, it stays the same for the rest of the term. */
    private MemberId vote;

    /** The leader of the current term, or none if this node knows of none or has lost contact with it. */
    private MemberId leader = MemberId.NONE;

    /** The thesis' commitIndex (3.5): the entries up to here are in the log of every future leader. */
    private long commit;

    /** The thesis' lastApplied: the state machine has executed the entries up to here. */
    private long applied;

    /** The entries up to here have been handed to the state machine, which may still be executing them. */
    private long applying;

    /** The members as of the entry {@code applied}. See {@link RaftRules#onAppend}. */
    private Membership membership;

    private List<MemberId> voters;
    private long lastRequest;

    RaftState(RaftConfig config, RaftRules rules, RandomGenerator random, RaftInitialState start) {
        this.config = config;
        this.rules = rules;
        this.out = new ReadyBuilder(rules, this::termIsOnDisk);
        this.timer = new ElectionTimer(config.electionTicks(), config.heartbeatTicks(), random);
        this.log = new LogWindow(start.start());
        start.entries().forEach(log::append);
        this.unstable = new UnstableLog(start.hardState(), log.lastIndex());
        this.term = start.hardState().term();
        this.vote = start.hardState().vote();
        this.applied = start.applied().position().index();
        this.applying = applied;
        long written = Math.min(start.hardState().commit(), log.lastIndex());
        this.commit = rules.committedAtStart(log, Math.max(applied, written));
        this.membership = start.applied().membership();
        this.voters = votersOf(membership);
        this.lastRequest = random.nextLong();
    }

    MemberId self() {
        return config.self();
    }

    long term() {
        return term;
    }

    MemberId vote() {
        return vote;
    }

    MemberId leader() {
        return leader;
    }

    long commit() {
        return commit;
    }

    long applied() {
        return applied;
    }

    Membership membership() {
        return membership;
    }

    /** Members that count in the quorum, ascending. */
    List<MemberId> voters() {
        return voters;
    }

    HardState hardState() {
        return rules.toPersist(new HardState(term, vote, commit));
    }

    /** Whether the current term is durable. */
    boolean termIsOnDisk() {
        return unstable.onDisk().term() == term;
    }

    /** Whether the current vote is durable. */
    boolean voteIsOnDisk() {
        return termIsOnDisk() && unstable.onDisk().vote().equals(hardState().vote());
    }

    /** Returns a request ID that is unique for this member, also across restarts. */
    long nextRequest() {
        return ++lastRequest;
    }

    /** Enters the current or a later term. Only a later term frees the vote (3.4). */
    void enterTerm(long newTerm) {
        if (newTerm != term) {
            term = newTerm;
            vote = MemberId.NONE;
        }
        leader = MemberId.NONE;
    }

    void voteFor(MemberId candidate) {
        vote = candidate;
    }

    void leader(MemberId known) {
        leader = known;
    }

    void append(RaftEntry entry) {
        log.append(entry);
        if (entry.kind() == EntryKind.MEMBERSHIP) {
            setMembership(rules.onAppend(membership, entry));
        }
    }

    /** Appends a leader's entries, after deleting this node's own entries from the first one's index on (3.5). */
    void replace(List<RaftEntry> entries) {
        long first = entries.getFirst().index();
        if (first <= log.lastIndex()) {
            rules.checkNotCommitted(first, commit);
            log.truncateFrom(first);
            unstable.truncateFrom(first);
        }
        entries.forEach(this::append);
    }

    void commitTo(long index) {
        if (index > log.lastIndex()) {
            throw new DataLossException("tocommit(%d) is out of range [lastIndex(%d)]: committed entries were lost"
                    .formatted(index, log.lastIndex()));
        }
        commit = Math.max(commit, index);
    }

    void applied(long upTo, Membership now) {
        applied = Math.max(applied, upTo);
        setMembership(now);
    }

    /** Advances to an installed snapshot. The log is kept if it matches the snapshot's position. */
    void installed(RaftSnapshotMeta snapshot) {
        if (snapshot.index() > applied) {
            applied = snapshot.index();
            applying = Math.max(applying, applied);
            setMembership(rules.membershipOf(snapshot, membership));
        }
        if (snapshot.index() > commit) {
            if (!log.matches(snapshot.position())) {
                log.restart(snapshot.position());
                unstable.restart(snapshot.position());
            }
            commit = snapshot.index();
        }
    }

    /** Returns the next committed, locally durable entries to apply. */
    List<RaftEntry> takeCommitted() {
        long limit = applied + config.limits().unappliedEntries();
        long to = Math.min(Math.min(commit, unstable.persisted()), limit);
        if (to <= applying) {
            return List.of();
        }
        var entries = log.slice(applying + 1, to, Long.MAX_VALUE);
        applying = to;
        return entries;
    }

    /**
     * Whether the log window is full until more entries are applied. New entries are then dropped,
     * and the leader resends them.
     */
    boolean isFull() {
        return applied < commit && log.bytes() > config.limits().heldBytes();
    }

    /** Drops old applied entries. While a follower catches up, only their bytes are limited. */
    void trim(boolean isAnyCatchingUp) {
        var limits = config.limits();
        long upTo = Math.min(applied, log.lastIndex()) - limits.retainedEntries();
        if (!isAnyCatchingUp && upTo > log.start().index()) {
            log.truncatePrefix(upTo);
        }
        while (log.bytes() > limits.retainedBytes() && log.start().index() < Math.min(applied, log.lastIndex())) {
            log.truncatePrefix(log.start().index() + 1);
        }
    }

    /**
     * Whether this node may start an election. It must be a voter, and must have applied every committed membership
     * change. Otherwise it could count votes in a membership that is two changes old, whose majorities need not
     * overlap with the current ones (4.1).
     */
    boolean mayCampaign() {
        if (!voters.contains(self())) {
            return false;
        }
        for (long index = applied + 1; index <= commit; index++) {
            if (log.get(index).kind() == EntryKind.MEMBERSHIP) {
                return false;
            }
        }
        return true;
    }

    private void setMembership(Membership now) {
        if (!now.equals(membership)) {
            membership = now;
            voters = votersOf(now);
        }
    }

    private List<MemberId> votersOf(Membership of) {
        return of.peers().stream().filter(rules::countsInQuorum).map(Peer::id).toList();
    }
}
