package turtlelab.node.maintenance;

import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.BackgroundTask;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.auth.AuthInfo;

/** The leader's automatic compaction task. Runs on thread {@code auto-compaction}. */
public final class AutoCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(AutoCompaction.class);

    private AutoCompaction() {}

    public static BackgroundTask start(Replica replica, AutoCompactor compactor, TimeSource time) {
        return BackgroundTask.start("auto-compaction", task -> {
            while (task.pause(compactor.pollInterval())) {
                compactIfDue(replica, compactor, time);
            }
        });
    }

    /** Compacts if a compaction is due. */
    static void compactIfDue(Replica replica, AutoCompactor compactor, TimeSource time) throws InterruptedException {
        var isLeader = replica.status().role() == RaftRole.LEADER;
        var due = compactor.poll(time.nanos(), replica.state().kv().revision(), isLeader);
        if (due.isEmpty()) {
            return;
        }
        var revision = due.getAsLong();
        var outcome = compact(replica, revision);
        if (isDone(outcome)) {
            compactor.compacted(time.nanos(), revision);
            LOG.info("auto compaction to revision {} completed", revision);
        } else {
            LOG.warn("auto compaction to revision {} failed, will retry: {}", revision, outcome);
        }
    }

    private static Outcome compact(Replica replica, long revision) throws InterruptedException {
        try {
            return replica.execute(
                            Command.sentBy(AuthInfo.node(replica.state().accounts()), new Command.Compact(revision)))
                    .get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the replica must not fail", e);
        }
    }

    private static boolean isDone(Outcome outcome) {
        return outcome instanceof Outcome.Applied(var result, var _, var _)
                && (result instanceof ApplyResult.Done || result.equals(new ApplyResult.Refused(Rejection.COMPACTED)));
    }
}
