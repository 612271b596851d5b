package turtlelab.node.replica;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.ResponseBudget;

/** Assigns IDs to this member's commands and membership changes, and submits them. */
final class Proposer {
    private final ReplicaSettings settings;
    private final ProposalTracker tracker;
    private final CurrentState state;
    private final AtomicLong sequence;

    Proposer(ReplicaSettings settings, ProposalTracker tracker, CurrentState state) {
        var time = settings.time();
        this.settings = settings;
        this.tracker = tracker;
        this.state = state;
        // IDs must differ from those that this member proposed before a restart.
        this.sequence = new AtomicLong(time.now().toEpochMilli() << 20);
    }

    CompletableFuture<Outcome> propose(Command command, ResponseBudget budget) {
        var id = nextId();
        var encoded = CommandCodec.encode(id, command);
        if (encoded.length() > settings.maxBytesOf(command)) {
            return CompletableFuture.completedFuture(refused(Rejection.REQUEST_TOO_LARGE));
        }
        var future = new CompletableFuture<Outcome>();
        var body = new PendingProposal.Body.OfCommand(encoded, budget, future);
        tracker.submit(id.sequence(), new PendingProposal(body, settings.deadline()));
        return future;
    }

    CompletableFuture<Outcome.Change> proposeChange(MembershipChange change, long term) {
        var id = nextId();
        var future = new CompletableFuture<Outcome.Change>();
        var body = new PendingProposal.Body.OfChange(change, id.encoded(), term, future);
        tracker.submit(id.sequence(), new PendingProposal(body, settings.deadline()));
        return future;
    }

    Outcome refused(Rejection rejection) {
        return new Outcome.Applied(new ApplyResult.Refused(rejection), state.appliedIndex(), 0);
    }

    private ProposalId nextId() {
        return new ProposalId(settings.self(), sequence.incrementAndGet());
    }
}
