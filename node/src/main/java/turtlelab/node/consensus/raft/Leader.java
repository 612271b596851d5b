package turtlelab.node.consensus.raft;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.raft.RoleHandler.Transitions;
import turtlelab.node.consensus.raft.tracker.Progress;
import turtlelab.node.consensus.raft.tracker.ReadQueue;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Reason;
import turtlelab.node.consensus.wire.ChangeCodec;

/**
 * The leader role: orders and replicates proposals, commits them on a quorum, and confirms reads.
 *
 * <p>Invariant: a leader only appends to its log, and never replaces an entry (thesis Figure 3.2).
 */
final class Leader implements RoleHandler {
    private final RaftState state;
    private final Transitions transitions;
    private final LeadershipTransfer transfer;
    private final Replication replication;
    private final ReadQueue reads;

    /** No entry after this index is a membership change. The next change waits until it is applied (4.1). */
    private long pendingChange;

    /** The size of the entries after the commit index. It bounds the log of a leader that cannot commit. */
    private long uncommittedBytes;

    private int ticksToHeartbeat;

    /** The ticks until the leader next checks that it still hears a quorum (6.2). */
    private int ticksToCheck;

    /** Ticks without a completed sync while the other voters have committed past this disk. */
    private int stalledTicks;

    Leader(RaftState state, Transitions transitions, LeadershipTransfer transfer) {
        this.state = state;
        this.transitions = transitions;
        this.transfer = transfer;
        this.replication = new Replication(state);
        this.reads = new ReadQueue(state.config.limits().waitingReads());
        this.ticksToHeartbeat = state.config.heartbeatTicks();
        this.ticksToCheck = state.config.electionTicks();
    }

    /**
     * Begins the term with an empty entry (6.4). The leader cannot commit the entries that it inherited by counting
     * their replicas (3.6.2), but committing this entry commits them too.
     */
    void begin() {
        pendingChange = state.log.lastIndex();
        for (long index = state.commit() + 1; index <= state.log.lastIndex(); index++) {
            uncommittedBytes += state.log.get(index).size();
        }
        append(EntryKind.EMPTY, Bytes.EMPTY);
    }

    Map<MemberId, Progress> peers() {
        return replication.peers();
    }

    @Override
    public int ticksUntilDue() {
        return Math.min(ticksToHeartbeat, ticksToCheck);
    }

    boolean isConfirmingRead() {
        return reads.roundOpen();
    }

    boolean isAnyCatchingUp() {
        return replication.isAnyCatchingUp();
    }

    @Override
    public RaftRole role() {
        return RaftRole.LEADER;
    }

    @Override
    public void tick() {
        if (--ticksToCheck <= 0) {
            ticksToCheck = state.config.electionTicks();
            if (!checkQuorum()) {
                transitions.becomeFollower(state.term(), MemberId.NONE);
                return;
            }
        }
        peers().values().forEach(peer -> peer.tick(state.config.electionTicks()));
        stalledTicks = state.commit() > state.unstable.persisted() ? stalledTicks + 1 : 0;
        if (--ticksToHeartbeat <= 0) {
            if (stalledTicks >= state.config.electionTicks()) {
                // It cannot apply, so it can serve neither reads nor keepalives; the others can.
                transferToBestVoter();
                transitions.becomeFollower(state.term(), MemberId.NONE);
                return;
            }
            ticksToHeartbeat = state.config.heartbeatTicks();
            replication.tick();
            replication.broadcastHeartbeat();
            peers().forEach(this::maybeSendTimeoutNow);
        }
    }

    @Override
    public void received(RaftMessage message) {
        var progress = replication.of(message.from());
        if (progress == null) {
            state.rejections.add(message, Reason.NOT_MEMBER, message.from());
            return;
        }
        progress.markActive();
        switch (message) {
            case RaftMessage.AppendAccepted accepted -> accepted(progress, accepted);
            case RaftMessage.AppendRefused refused -> {
                var hint = refused.hint();
                long matchHint = state.log.lastUpTo(hint.index(), hint.term()).index();
                if (!progress.rejected(refused.previous(), Math.min(matchHint, hint.index()))) {
                    state.rejections.add(refused, Reason.OUTDATED_REFUSAL, progress.next());
                }
            }
            case RaftMessage.HeartbeatResponse response -> {
                progress.ackRound(response.round());
                confirmReads();
            }
            case RaftMessage.ReadIndexRequest request -> queueRead(request.from(), request.id());
            case RaftMessage.SnapshotResponse response -> state.out.snapshotTraffic(response);
            default -> state.rejections.add(message, Reason.WRONG_ROLE, role(), state.term());
        }
    }

    @Override
    public void proposed(RaftInput.Proposed proposal) {
        propose(proposal.commands()).ifPresent(refusal -> state.out.refused(proposal.id(), refusal));
    }

    @Override
    public void changeProposed(RaftInput.ChangeProposed proposal) {
        change(proposal.change(), proposal.context()).ifPresent(refusal -> state.out.refused(proposal.id(), refusal));
    }

    @Override
    public void readRequested(long id) {
        queueRead(state.self(), id);
    }

    /** Appends commands to the leader's log (3.5), or returns why they are rejected. */
    Optional<RaftRefusal> propose(List<Bytes> commands) {
        if (transfer.pending()) {
            return Optional.of(RaftRefusal.NO_LEADER);
        }
        long size = commands.stream().mapToLong(Bytes::length).sum();
        var limits = state.config.limits();
        boolean tooMuch = uncommittedBytes > 0 && uncommittedBytes + size > limits.uncommittedBytes();
        if (tooMuch || state.commit() - state.applied() > limits.unappliedEntries()) {
            return Optional.of(RaftRefusal.OVERLOADED);
        }
        commands.forEach(command -> append(EntryKind.COMMAND, command));
        return Optional.empty();
    }

    /** Appends a membership change (4.1), or returns why it is rejected. */
    Optional<RaftRefusal> change(MembershipChange change, Bytes context) {
        if (transfer.pending()) {
            return Optional.of(RaftRefusal.NO_LEADER);
        }
        if (!state.rules.mayChange(pendingChange, state.applied()) || !committedInTerm()) {
            return Optional.of(RaftRefusal.CHANGE_IN_PROGRESS);
        }
        append(EntryKind.MEMBERSHIP, ChangeCodec.encode(change, context));
        pendingChange = state.log.lastIndex();
        return Optional.empty();
    }

    /** Starts a leadership transfer (3.10), or returns why it is rejected. */
    Optional<RaftRefusal> transfer(long id, MemberId to) {
        var progress = replication.of(to);
        if (transfer.pending()) {
            return Optional.of(RaftRefusal.OVERLOADED);
        }
        if (progress == null
                || !state.membership().isVoter(to)
                || progress.silentTicks() >= state.config.electionTicks()) {
            return Optional.of(RaftRefusal.BAD_TRANSFEREE);
        }
        transfer.begin(id, to, state.config.electionTicks());
        maybeSendTimeoutNow(to, progress);
        return Optional.empty();
    }

    @Override
    public void persisted() {
        stalledTicks = 0;
        commit();
    }

    /** Follows a change of the membership. A leader that has applied its own removal steps down (4.2.2). */
    @Override
    public void applied() {
        replication.syncMembers(true);
        if (!state.voters().contains(state.self())) {
            transferToBestVoter();
            transitions.becomeFollower(state.term(), MemberId.NONE);
            return;
        }
        commit();
        confirmReads();
    }

    @Override
    public void unreachable(MemberId peer) {
        var progress = replication.of(peer);
        if (progress != null && progress.state() == Progress.State.REPLICATE) {
            progress.probe(progress.match() + 1);
        }
    }

    /** Resumes probing a follower after a snapshot transfer has succeeded or failed. */
    void snapshotSent(RaftInput.SnapshotSent sent) {
        var progress = replication.of(sent.to());
        if (progress != null && progress.state() == Progress.State.SNAPSHOT) {
            progress.probe(Math.max(progress.match(), sent.index()) + 1);
            if (sent.index() == 0) {
                progress.pauseProbe();
            }
        }
    }

    /** Starts a heartbeat round for the waiting reads (6.4), and sends new entries in batches (10.2.2). */
    @Override
    public void flush() {
        if (reads.roundWanted() && state.rules.mayRead(state.log.term(state.commit()), state.term())) {
            reads.open(replication.broadcastHeartbeat(), state.commit());
        }
        confirmReads();
        replication.flush();
    }

    @Override
    public void leave() {
        for (var read : reads.abandon()) {
            if (read.from().equals(state.self())) {
                state.out.refused(read.id(), RaftRefusal.NO_LEADER);
            }
        }
    }

    private boolean checkQuorum() {
        boolean active = !state.config.checkQuorum() || replication.quorumActive();
        return state.rules.mayStayLeader(active);
    }

    /** Advances a follower's match index, which may complete a majority for further entries (3.5). */
    private void accepted(Progress progress, RaftMessage.AppendAccepted accepted) {
        if (accepted.match() > state.log.lastIndex()) {
            state.out.peerInconsistent(accepted.from() + " has entry " + accepted.match() + " that was never sent");
            return;
        }
        boolean moved = accepted.match() > progress.match();
        progress.accepted(accepted.match(), state.log.start().index());
        if (moved) {
            commit();
            maybeSendTimeoutNow(accepted.from(), progress);
        }
    }

    private void append(EntryKind kind, Bytes data) {
        var entry = new RaftEntry(state.log.lastIndex() + 1, state.term(), kind, data);
        state.append(entry);
        uncommittedBytes += entry.size();
    }

    /** Commits up to the highest entry that a majority has on disk (3.5), if that entry is of this term (3.6.2). */
    private void commit() {
        long index = replication.quorumMatch();
        long before = state.commit();
        if (index <= before || !state.rules.mayCommit(state.log.term(index), state.term())) {
            return;
        }
        state.commitTo(index);
        for (long committed = before + 1; committed <= state.commit(); committed++) {
            uncommittedBytes -= state.log.get(committed).size();
        }
    }

    private boolean committedInTerm() {
        return state.log.term(state.commit()) == state.term();
    }

    private void queueRead(MemberId from, long id) {
        boolean waits = reads.add(new ReadQueue.PendingRead(from, id));
        if (!waits && from.equals(state.self())) {
            state.out.refused(id, RaftRefusal.OVERLOADED);
        }
    }

    /**
     * Answers the reads of the open round once a quorum has acknowledged its heartbeat (6.4). That proves that no
     * later leader existed when the round began, so the commit index of that moment covers every completed write.
     */
    private void confirmReads() {
        if (!reads.roundOpen() || !state.rules.readConfirmed(replication.quorumAcked(reads.round()))) {
            return;
        }
        for (var read : reads.close()) {
            if (read.from().equals(state.self())) {
                state.out.readIndex(read.id(), reads.index());
            } else {
                state.out.send(new RaftMessage.ReadIndexResponse(
                        state.self(), read.from(), state.term(), read.id(), reads.index()));
            }
        }
    }

    /** Tells the successor to start an election as soon as it has the leader's whole log (3.10). */
    private void maybeSendTimeoutNow(MemberId peer, Progress progress) {
        if (transfer.isTo(peer) && progress.match() == state.log.lastIndex()) {
            state.out.send(new RaftMessage.TimeoutNow(state.self(), peer, state.term()));
        }
    }

    /** Asks the active voter with the longest log to start an election at once. */
    private void transferToBestVoter() {
        peers().entrySet().stream()
                .filter(peer -> state.membership().isVoter(peer.getKey()))
                .filter(peer -> peer.getValue().active())
                .max(Comparator.comparingLong(peer -> peer.getValue().match()))
                .ifPresent(
                        peer -> state.out.send(new RaftMessage.TimeoutNow(state.self(), peer.getKey(), state.term())));
    }
}
