package turtlelab.node.maintenance;

import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.Time;
import turtlelab.node.base.work.Duty;
import turtlelab.node.consensus.Role;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.Result;
import turtlelab.node.state.auth.Asker;

/**
 * The leader's automatic compaction task. Runs on thread {@code auto-compaction}.
 */
public final class AutoCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(AutoCompaction.class);

    private AutoCompaction() {}

    public static Duty start(Replica replica, CompactionPlan plan, Time time) {
        return Duty.start(
                "auto-compaction",
                duty -> {
                    while (duty.rest(plan.pause())) {
                        look(replica, plan, time);
                    }
                });
    }

    /**
 * Compacts if a compaction is due.
 */
    static void look(Replica replica, CompactionPlan plan, Time time) throws InterruptedException {
        var leads = replica.status().role() == Role.LEADER;
        var due = plan.look(time.nanos(), replica.state().kv().revision(), leads);
        if (due.isEmpty()) {
            return;
        }
        var revision = due.getAsLong();
        var outcome = compact(replica, revision);
        if (isDone(outcome)) {
            plan.compacted(time.nanos(), revision);
            LOG.info("auto compaction to revision {} completed", revision);
        } else {
            LOG.warn(
                    "auto compaction to revision {} failed, will retry: {}", revision, outcome);
        }
    }

    private static Outcome compact(Replica replica, long revision) throws InterruptedException {
        try {
            return replica.execute(
                            Command.sentBy(
                                    Asker.node(replica.state().accounts()),
                                    new Command.Compact(revision)))
                    .get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the replica must not fail", e);
        }
    }

    private static boolean isDone(Outcome outcome) {
        return outcome instanceof Outcome.Applied(var result, _, _)
                && (result instanceof Result.Done
                        || result.equals(new Result.Refused(Rejection.COMPACTED)));
    }
}
