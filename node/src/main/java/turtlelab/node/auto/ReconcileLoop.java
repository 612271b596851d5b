package turtlelab.node.auto;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.AutoClusterState;
import turtlelab.common.membership.auto.DecisionLogEntry;
import turtlelab.common.membership.auto.MemberTracker;
import turtlelab.common.membership.auto.PlanAction;
import turtlelab.common.membership.auto.ReconcileDecision;
import turtlelab.common.membership.auto.ReconcileInput;
import turtlelab.common.membership.auto.ReconcilePlan;
import turtlelab.common.membership.auto.ReconcilePolicy;
import turtlelab.common.membership.auto.ReconcileStep;
import turtlelab.common.membership.auto.Reconciler;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.BackgroundTask;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.Replica;

/**
 * The leader's loop for automatic clustering: it repeatedly observes, decides, and takes one step.
 * It is level-triggered, so no event can be missed, and its state lasts for one term. A follower sleeps
 * until it becomes leader. The leader polls, because a member's silence is no event. Runs on
 * its own thread, {@code auto-reconciler}.
 */
public final class ReconcileLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReconcileLoop.class);

    /** The short delay before the next pass after a step has changed something. */
    private static final Duration STEP_DELAY = Duration.ofMillis(20);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private final Replica replica;
    private final ReconcilePolicy policy;
    private final Context context;
    private final ReconcileExecutor executor;
    private final Semaphore wakeup = new Semaphore(0);
    private final Thread thread;
    private volatile boolean closed;

    /** The term in which this member leads; 0 while it does not. */
    private volatile long leaderTerm;

    private @Nullable MemberTracker observer;
    private long term;
    private String lastPublished = "";
    private String lastWarning = "";

    private ReconcileLoop(Replica replica, ReconcilePolicy policy, Context context) {
        this.replica = replica;
        this.policy = policy;
        this.context = context;
        this.executor = new ReconcileExecutor(replica, context.time(), context.random());
        this.thread = Thread.ofVirtual().name("auto-reconciler").unstarted(this::run);
    }

    /**
     * The loop's dependencies.
     *
     * @param pollInterval the poll interval while nothing changes
     */
    public record Context(TimeSource time, RandomGenerator random, Duration pollInterval) {

        /** Polls five times per second. */
        public Context(TimeSource time, RandomGenerator random) {
            this(time, random, Duration.ofMillis(200));
        }
    }

    /** Starts the loop; it idles until {@link #roleChanged} reports that this member is leader. */
    public static ReconcileLoop start(Replica replica, ReconcilePolicy policy, Context context) {
        var loop = new ReconcileLoop(replica, policy, context);
        loop.thread.start();
        return loop;
    }

    /** Wakes the loop, so that a new leader reconciles at once. Called on the engine thread. */
    public void roleChanged(RoleChange change) {
        leaderTerm = change.role() == RaftRole.LEADER ? change.term() : 0;
        wakeup.release();
    }

    private void run() {
        try {
            var pause = context.pollInterval();
            while (!closed) {
                wakeup.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
                wakeup.drainPermits();
                pause = reconcile() ? STEP_DELAY : context.pollInterval();
                if (leaderTerm == 0) {
                    pause = BackgroundTask.UNTIL_WOKEN;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | RuntimeException bug) {
            LOG.error("automatic clustering stopped after an internal error; restart this member", bug);
        }
    }

    /**
     * Runs one pass; returns whether it changed anything. The ReadIndex ensures that this member is
     * the leader and has applied all earlier changes.
     */
    private boolean reconcile() throws InterruptedException, ExecutionException {
        long ownTerm = leaderTerm;
        if (ownTerm == 0) {
            observer = null;
            return false;
        }
        if (!replica.readIndex().get().confirmed()) {
            return false;
        }
        var status = replica.status();
        if (status.role() != RaftRole.LEADER || status.term() != ownTerm) {
            return false;
        }
        if (observer == null || term != ownTerm) {
            term = ownTerm;
            observer = new MemberTracker(policy, context.time().nanos());
            lastPublished = "";
        }
        var view = new ReconcilerView(replica.state(), status);
        long nanos = context.time().nanos();
        var now = observer.observe(AutoClusterState.of(view.keys()), view.members(), nanos);
        return act(now, Reconciler.decide(now));
    }

    private boolean act(ReconcileInput now, ReconcileDecision decision) throws InterruptedException {
        warnOnInvalidSize(now);
        publish(decision);
        var calls = ReconcilePlan.of(now, decision, term);
        for (var planAction : calls) {
            var failure = executor.execute(planAction, term);
            if (failure.isPresent()) {
                LOG.warn(
                        "{} was not finished ({}); retrying in the next pass",
                        DecisionLogEntry.describe(decision.step()),
                        failure.get());
                return false;
            }
        }
        return !calls.isEmpty();
    }

    private void warnOnInvalidSize(ReconcileInput now) {
        var warning = now.state().size().error().orElse("");
        if (!warning.isEmpty() && !warning.equals(lastWarning)) {
            LOG.warn(
                    "ignored {}; the desired size stays {}",
                    warning,
                    now.state().size().wanted());
        }
        lastWarning = warning;
    }

    /** Publishes the current decision for operators: a hold must be visible with its reason. */
    private void publish(ReconcileDecision decision) throws InterruptedException {
        var text = DecisionLogEntry.encodeCurrent(term, decision);
        if (text.equals(lastPublished)) {
            return;
        }
        lastPublished = text;
        LOG.info("automatic clustering: {}: {}", DecisionLogEntry.describe(decision.step()), decision.why());
        if (!(decision.step() instanceof ReconcileStep.TransferLeader)) {
            var note = new PlanAction.KeyOp.Put(AutoClusterKeys.NOW, text);
            executor.execute(new PlanAction.Write(List.of(note), List.of()), term)
                    .ifPresent(why -> LOG.debug("decision not published: {}", why));
        }
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        wakeup.release();
        thread.join(STOP_TIMEOUT);
    }
}
