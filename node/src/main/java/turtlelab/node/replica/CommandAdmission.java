package turtlelab.node.replica;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.node.base.HeapShares;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.replica.maintenance.MaintenanceAccess;
import turtlelab.node.replica.maintenance.QuotaMonitor;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.StateView;

/**
 * The checks before a command is proposed, which keep the state within this member's heap. Whatever
 * is in the log is applied regardless, so members with other heaps or releases do not diverge.
 * Thread-safe.
 */
final class CommandAdmission {
    /** Clients can raise alarms in the name of any ID. */
    static final int MAX_ALARMS = 1000;

    /** Smaller growth is not tracked, since the number of proposals in flight bounds it. */
    private static final long SMALL_GROWTH = HeapShares.GROWTH_IN_FLIGHT / ReplicaSettings.MAX_PENDING;

    private final Proposer proposer;
    private final StateView state;
    private final QuotaMonitor quota;
    private final AtomicLong growthInFlight = new AtomicLong();

    CommandAdmission(ReplicaSettings settings, Proposer proposer, MaintenanceAccess replica) {
        this.proposer = proposer;
        this.state = replica.view();
        this.quota = new QuotaMonitor(
                settings.self(), settings.limits(), replica, command -> execute(command, ResponseBudget.UNLIMITED));
    }

    /** Timer thread. */
    void tick() {
        quota.tick();
    }

    void close() {
        quota.close();
    }

    CompletableFuture<Outcome> execute(Command command, ResponseBudget budget) {
        var growth = CommandGrowth.of(command, state);
        var refusal = ProposalTracker.validate(command).or(() -> rejection(growth));
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(proposer.refused(refusal.get()));
        }
        var full = quota.rejection(command);
        if (full.isPresent()) {
            return full.get().thenApply(proposer::refused);
        }
        return growth.bytes() <= SMALL_GROWTH
                ? proposer.propose(command, budget)
                : proposeLarge(command, budget, growth.bytes());
    }

    private CompletableFuture<Outcome> proposeLarge(Command command, ResponseBudget budget, long bytes) {
        long before = growthInFlight.getAndAdd(bytes);
        var outcome = before >= HeapShares.GROWTH_IN_FLIGHT
                ? CompletableFuture.<Outcome>completedFuture(new Outcome.NotApplied(RaftRefusal.OVERLOADED))
                : proposer.propose(command, budget);
        return outcome.whenComplete((_, _) -> growthInFlight.addAndGet(-bytes));
    }

    private Optional<Rejection> rejection(CommandGrowth growth) {
        long bytes = growth.bytes();
        if (bytes == 0) {
            return Optional.empty();
        }
        return switch (growth.budget()) {
            case V3 -> Optional.empty(); // the quota's alarm stops these on all members
            case V2 ->
                bytes > 2 * HeapShares.GROWTH_IN_FLIGHT
                        ? Optional.of(Rejection.REQUEST_TOO_LARGE)
                        : rejectIf(!fitsV2(bytes), Rejection.V2_FULL);
            case ACCOUNTS ->
                rejectIf(state.memory().accountBytes() + bytes > HeapShares.ACCOUNTS, Rejection.ACCOUNTS_FULL);
            case ALARMS -> rejectIf(state.alarms().size() >= MAX_ALARMS, Rejection.TOO_MANY_ALARMS);
        };
    }

    private boolean fitsV2(long bytes) {
        return state.memory().data().heapBytes() + bytes <= HeapShares.V2_DATA && !quota.isHeapExhausted();
    }

    private static Optional<Rejection> rejectIf(boolean isFull, Rejection rejection) {
        return isFull ? Optional.of(rejection) : Optional.empty();
    }
}
