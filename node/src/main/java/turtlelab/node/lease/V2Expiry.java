package turtlelab.node.lease;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;
import turtlelab.node.state.v2.V2Command;

/**
 * A task that expires v2 keys. Every 500 ms the leader proposes to delete the keys that are due by
 * its wall clock, in bounded batches. One proposal is in flight at a time. A lost one is proposed
 * again, since expiry is idempotent.
 */
public final class V2Expiry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(V2Expiry.class);
    private static final long PERIOD_MILLIS = 500;
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

    private final Replica replica;
    private final TimeSource time;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("v2-expiry").factory());
    private CompletableFuture<?> inFlight = DONE;

    V2Expiry(Replica replica, TimeSource time) {
        this.replica = replica;
        this.time = time;
    }

    /** Starts the task on its own thread. On a follower it only checks the role. */
    public static V2Expiry start(Replica replica, TimeSource time) {
        var expiry = new V2Expiry(replica, time);
        var _ = expiry.thread.scheduleWithFixedDelay(expiry::run, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        return expiry;
    }

    /** The scheduled task. Logs an exception, which would otherwise cancel it silently. */
    private void run() {
        try {
            tick();
        } catch (RuntimeException bug) {
            LOG.error("v2 key expiry stopped after an internal error; restart this member", bug);
            throw bug;
        }
    }

    /** Proposes an expiry unless one is in flight. */
    void tick() {
        if (inFlight.isDone()) {
            inFlight = expireDueKeys();
        }
    }

    private CompletableFuture<?> expireDueKeys() {
        long now = time.now().toEpochMilli();
        if (replica.status().role() != RaftRole.LEADER || replica.state().v2().nextExpirationMillis() > now) {
            return DONE;
        }
        return replica.execute(new Command.V2(new V2Command.Expire(now))).thenCompose(this::continueAfter);
    }

    private CompletableFuture<?> continueAfter(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied _ -> expireDueKeys();
            case Outcome.NotApplied(var reason) -> {
                LOG.debug("expiry not applied: {}", reason);
                yield DONE;
            }
            case Outcome.Unknown(var reason) -> {
                LOG.debug("expiry unknown: {}", reason);
                yield DONE;
            }
        };
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
