package turtlelab.node.replica;

import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.StateMachine.AppliedChange;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.MalformedCommandException;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.mvcc.OperationValidator;

/**
 * A tracker of this member's pending proposals, by sequence number. A proposal that consensus
 * rejects for lack of a leader is in no log, so it safely waits for the next leader. At its
 * deadline a proposal fails as not applied if it never reached a log, and as unknown otherwise.
 * Thread-safe.
 */
final class ProposalTracker {
    private final MemberId self;
    private final LeaderTracker leaderTracker;
    private final CompletionExecutor completions;
    private final ConcurrentHashMap<Long, PendingProposal> pending = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final LongAdder failed = new LongAdder();
    private volatile boolean closed;

    ProposalTracker(MemberId self, LeaderTracker leaderTracker, CompletionExecutor completions) {
        this.self = self;
        this.leaderTracker = leaderTracker;
        this.completions = completions;
    }

    /** Takes a proposal in and hands it to consensus as soon as there is a leader. */
    void submit(long sequence, PendingProposal proposal) {
        if (closed || !reserve(proposal)) {
            failed.increment();
            proposal.notApplied(closed ? RaftRefusal.STOPPED : RaftRefusal.OVERLOADED);
            return;
        }
        pending.put(sequence, proposal);
        tryPropose(sequence, proposal);
    }

    /** Removes an applied proposal. Returns its body if a local caller still waits for it. */
    PendingProposal.@Nullable Body applied(ProposalId id) {
        var proposal = id.origin().equals(self) ? remove(id.sequence()) : null;
        return proposal == null || proposal.finish() == PendingProposal.Stage.COMPLETED ? null : proposal.body();
    }

    /** The memory budget for a proposal's response, if a local caller waits for it. */
    ResponseBudget budgetOf(ProposalId id) {
        var proposal = id.origin().equals(self) ? pending.get(id.sequence()) : null;
        return proposal != null && proposal.body() instanceof PendingProposal.Body.OfCommand command
                ? command.budget()
                : ResponseBudget.NO_RESPONSE;
    }

    /**
     * Handles an applied membership change. Returns the completion for a waiting caller, if any.
     */
    Optional<Runnable> changed(AppliedChange change, Membership after) {
        var id = ProposalId.ofContext(change.context()).orElse(null);
        if (id == null || !(applied(id) instanceof PendingProposal.Body.OfChange(var _, var _, var _, var future))) {
            return Optional.empty();
        }
        Outcome.Change outcome = change.refusal().isPresent()
                ? new Outcome.Change.Rejected(change.refusal().get())
                : new Outcome.Change.Changed(after);
        return Optional.of(() -> future.complete(outcome));
    }

    /** Proposes the waiting proposals and expires the overdue ones. Timer thread. */
    void tick() {
        var now = leaderTracker.time().nanos();
        pending.forEach((sequence, proposal) -> {
            if (now - proposal.deadline() >= 0) {
                expire(sequence, proposal);
            } else {
                tryPropose(sequence, proposal);
            }
        });
    }

    /** Rejects new proposals and fails the pending ones. */
    void close() {
        closed = true;
        pending.forEach(this::expire);
    }

    int pendingCount() {
        return count.get();
    }

    long failures() {
        return failed.sum();
    }

    /**
     * The rejection callback must not reference the proposal: consensus retains thousands of
     * callbacks for forwarded proposals, since it never learns of their success.
     */
    private void tryPropose(long sequence, PendingProposal proposal) {
        var consensus = leaderTracker.consensusWithLeader();
        if (consensus != null) {
            proposal.propose(consensus, leaderTracker.time().nanos(), refusal -> refused(sequence, refusal));
        }
    }

    private void refused(long sequence, RaftRefusal refusal) {
        var proposal = pending.get(sequence);
        if (proposal == null) {
            return;
        }
        if (refusal == RaftRefusal.NO_LEADER) {
            proposal.refused();
        } else if (remove(sequence) != null && proposal.finish() != PendingProposal.Stage.COMPLETED) {
            failed.increment();
            completions.execute(() -> proposal.notApplied(refusal));
        }
    }

    private void expire(long sequence, PendingProposal proposal) {
        if (remove(sequence) == null) {
            return;
        }
        failed.increment();
        switch (proposal.finish()) {
            case WAITING -> {
                var refusal = closed ? RaftRefusal.STOPPED : RaftRefusal.NO_LEADER;
                completions.execute(() -> proposal.notApplied(refusal));
            }
            case PROPOSED -> {
                var reason = leaderTracker.lostSince(proposal.proposedAt())
                        ? Outcome.Reason.LEADER_LOST
                        : Outcome.Reason.TIMED_OUT;
                completions.execute(() -> proposal.unknown(reason));
            }
            case COMPLETED -> {}
        }
    }

    private boolean reserve(PendingProposal proposal) {
        var size = proposal.body().size();
        var pendingNow = count.incrementAndGet();
        var bytesNow = bytes.addAndGet(size);
        var fits = pendingNow <= ReplicaSettings.MAX_PENDING && bytesNow <= ReplicaSettings.MAX_PENDING_BYTES;
        if (!fits) {
            release(proposal);
        }
        return fits;
    }

    private void release(PendingProposal proposal) {
        count.decrementAndGet();
        bytes.addAndGet(-proposal.body().size());
    }

    private @Nullable PendingProposal remove(long sequence) {
        var removed = Optional.ofNullable(pending.remove(sequence));
        removed.ifPresent(this::release);
        return removed.orElse(null);
    }

    /** The proposal that an entry of the log holds. */
    static CommandCodec.Proposal decode(RaftEntry entry) {
        try {
            return CommandCodec.decode(entry.data());
        } catch (MalformedCommandException e) {
            throw new IllegalStateException("entry " + entry.index() + " of the log is not a command known here", e);
        }
    }

    /** Why a command is invalid in any state, and so is not proposed. */
    static Optional<Rejection> validate(Command command) {
        return switch (command) {
            case Command.Write(var operation) -> OperationValidator.rejection(operation, Integer.MAX_VALUE);
            case Command.Authenticated(var auth, var inner) ->
                auth.method() == AuthInfo.Method.BAD_TOKEN ? Optional.of(Rejection.INVALID_TOKEN) : validate(inner);
            default -> Optional.empty();
        };
    }
}
