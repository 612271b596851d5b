package turtlelab.node.replica;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.state.ResponseBudget;

/**
 * A proposal that a caller waits for. Atomic stage transitions ensure that only one thread proposes
 * or completes it.
 */
final class PendingProposal {
    /** Where a proposal is. */
    enum Stage {
        /** In no log: proposed when there is a leader, or failed at the deadline. */
        WAITING,
        /** Handed to consensus: it may be in a log. */
        PROPOSED,
        /** Completed, with any outcome. */
        COMPLETED
    }

    private final Body body;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
    private final long deadline;
    private volatile long proposedAt;

    /** The proposed content and the future for its outcome. */
    sealed interface Body {
        int size();

        /** A state machine command, with the memory budget for its response. */
        record OfCommand(Bytes encoded, ResponseBudget budget, CompletableFuture<Outcome> future) implements Body {
            @Override
            public int size() {
                return encoded.length();
            }
        }

        /**
         * A membership change with its ID as context. Valid only in the given term, unless that is
         * 0.
         */
        record OfChange(MembershipChange change, Bytes context, long term, CompletableFuture<Outcome.Change> future)
                implements Body {
            @Override
            public int size() {
                return context.length();
            }
        }
    }

    PendingProposal(Body body, long deadline) {
        this.body = body;
        this.deadline = deadline;
    }

    Body body() {
        return body;
    }

    long deadline() {
        return deadline;
    }

    long proposedAt() {
        return proposedAt;
    }

    boolean isWaiting() {
        return stage.get() == Stage.WAITING;
    }

    /** Hands it to consensus unless it is already proposed or completed. */
    void propose(Consensus consensus, long now, Consumer<RaftRefusal> refused) {
        if (!isWaiting()) {
            return;
        }
        proposedAt = now;
        if (!stage.compareAndSet(Stage.WAITING, Stage.PROPOSED)) {
            return;
        }
        switch (body) {
            case Body.OfCommand(var encoded, var _, var _) -> consensus.propose(encoded, refused);
            case Body.OfChange(var change, var context, var term, var _) ->
                consensus.propose(change, context, term, refused);
        }
    }

    /** Back to waiting: consensus says that it is in no log. */
    void refused() {
        stage.compareAndSet(Stage.PROPOSED, Stage.WAITING);
    }

    /**
     * Claims the right to complete it. Returns the previous stage; COMPLETED if already claimed.
     */
    Stage finish() {
        return stage.getAndSet(Stage.COMPLETED);
    }

    void notApplied(RaftRefusal refusal) {
        switch (body) {
            case Body.OfCommand(var _, var _, var future) -> future.complete(new Outcome.NotApplied(refusal));
            case Body.OfChange(var _, var _, var _, var future) ->
                future.complete(new Outcome.Change.NotApplied(refusal));
        }
    }

    void unknown(Outcome.Reason reason) {
        switch (body) {
            case Body.OfCommand(var _, var _, var future) -> future.complete(new Outcome.Unknown(reason));
            case Body.OfChange(var _, var _, var _, var future) -> future.complete(new Outcome.Change.Unknown(reason));
        }
    }
}
