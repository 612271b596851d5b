package turtlelab.node.replica;

import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.StateMachine.AppliedChange;
import turtlelab.node.replica.wire.CommandCodec;
import turtlelab.node.replica.wire.MalformedCommand;
import turtlelab.node.replica.wire.ProposalId;
import turtlelab.node.state.AnswerRoom;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.kv.OperationCheck;

/**
 * A tracker of this member's pending proposals, by sequence number. A proposal that consensus rejects for lack of a leader is in no log, so it safely waits for the next leader. At its deadline a proposal fails as not applied if it never reached a log, and as unknown otherwise. Thread-safe.
 */
final class Proposals {
    private final MemberId self;
    private final Leadership leadership;
    private final Answers answers;
    private final ConcurrentHashMap<Long, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final LongAdder failed = new LongAdder();
    private volatile boolean closed;

    Proposals(MemberId self, Leadership leadership, Answers answers) {
        this.self = self;
        this.leadership = leadership;
        this.answers = answers;
    }

    /** Takes a proposal in and hands it to consensus as soon as there is a leader. */
    void submit(long sequence, Pending proposal) {
        if (closed || !reserve(proposal)) {
            failed.increment();
            proposal.notApplied(closed ? Refusal.STOPPED : Refusal.OVERLOADED);
            return;
        }
        pending.put(sequence, proposal);
        tryPropose(sequence, proposal);
    }

    /**
 * Removes an applied proposal. Returns its body if a local caller still waits for it.
 */
    Pending.@Nullable Body applied(ProposalId id) {
        var proposal = id.origin().equals(self) ? remove(id.sequence()) : null;
        return proposal == null || proposal.finish() == Pending.Stage.OVER ? null : proposal.body();
    }

    /**
 * The memory budget for a proposal's response, if a local caller waits for it.
 */
    AnswerRoom roomOf(ProposalId id) {
        var proposal = id.origin().equals(self) ? pending.get(id.sequence()) : null;
        return proposal != null && proposal.body() instanceof Pending.Body.OfCommand command
                ? command.room()
                : AnswerRoom.NOBODY_WAITS;
    }

    /**
 * Handles an applied membership change. Returns the completion for a waiting caller, if any.
 */
    Optional<Runnable> changed(AppliedChange change, Membership after) {
        var id = ProposalId.ofContext(change.context()).orElse(null);
        if (id == null || !(applied(id) instanceof Pending.Body.OfChange(_, _, _, var future))) {
            return Optional.empty();
        }
        Outcome.Change outcome =
                change.refusal().isPresent()
                        ? new Outcome.Change.DidNotFit(change.refusal().get())
                        : new Outcome.Change.Changed(after);
        return Optional.of(() -> future.complete(outcome));
    }

    /**
 * Proposes the waiting proposals and expires the overdue ones. Timer thread.
 */
    void tick() {
        var now = leadership.time().nanos();
        pending.forEach(
                (sequence, proposal) -> {
                    if (now - proposal.deadline() >= 0) {
                        expire(sequence, proposal);
                    } else {
                        tryPropose(sequence, proposal);
                    }
                });
    }

    /**
 * Rejects new proposals and fails the pending ones.
 */
    void close() {
        closed = true;
        pending.forEach(this::expire);
    }

    int underWay() {
        return count.get();
    }

    long failures() {
        return failed.sum();
    }

    /**
 * The rejection callback must not reference the proposal: consensus retains thousands of callbacks for forwarded proposals, since it never learns of their success.
 */
    private void tryPropose(long sequence, Pending proposal) {
        var consensus = leadership.consensusWithLeader();
        if (consensus != null) {
            proposal.propose(
                    consensus, leadership.time().nanos(), refusal -> refused(sequence, refusal));
        }
    }

    private void refused(long sequence, Refusal refusal) {
        var proposal = pending.get(sequence);
        if (proposal == null) {
            return;
        }
        if (refusal == Refusal.NO_LEADER) {
            proposal.refused();
        } else if (remove(sequence) != null && proposal.finish() != Pending.Stage.OVER) {
            failed.increment();
            answers.give(() -> proposal.notApplied(refusal));
        }
    }

    private void expire(long sequence, Pending proposal) {
        if (remove(sequence) == null) {
            return;
        }
        failed.increment();
        switch (proposal.finish()) {
            case WAITING -> {
                var refusal = closed ? Refusal.STOPPED : Refusal.NO_LEADER;
                answers.give(() -> proposal.notApplied(refusal));
            }
            case PROPOSED -> {
                var reason =
                        leadership.lostSince(proposal.proposedAt())
                                ? Outcome.Reason.LEADER_LOST
                                : Outcome.Reason.TIMED_OUT;
                answers.give(() -> proposal.unknown(reason));
            }
            case OVER -> {}
        }
    }

    private boolean reserve(Pending proposal) {
        var size = proposal.body().size();
        var pendingNow = count.incrementAndGet();
        var bytesNow = bytes.addAndGet(size);
        var fits =
                pendingNow <= ReplicaSettings.MAX_PENDING
                        && bytesNow <= ReplicaSettings.MAX_PENDING_BYTES;
        if (!fits) {
            release(proposal);
        }
        return fits;
    }

    private void release(Pending proposal) {
        count.decrementAndGet();
        bytes.addAndGet(-proposal.body().size());
    }

    private @Nullable Pending remove(long sequence) {
        var removed = Optional.ofNullable(pending.remove(sequence));
        removed.ifPresent(this::release);
        return removed.orElse(null);
    }

    /** The proposal that an entry of the log holds. */
    static CommandCodec.Proposal decode(Entry entry) {
        try {
            return CommandCodec.decode(entry.data());
        } catch (MalformedCommand e) {
            throw new IllegalStateException(
                    "entry " + entry.index() + " of the log is not a command known here", e);
        }
    }

    /**
 * Why a command is invalid in any state, and so is not proposed.
 */
    static Optional<Rejection> neverRight(Command command) {
        return switch (command) {
            case Command.Write(var operation) ->
                    OperationCheck.refusal(operation, Integer.MAX_VALUE);
            case Command.Asked(var asker, var asked) ->
                    asker.proof() == Asker.Proof.BAD_TOKEN
                            ? Optional.of(Rejection.INVALID_TOKEN)
                            : neverRight(asked);
            default -> Optional.empty();
        };
    }
}
