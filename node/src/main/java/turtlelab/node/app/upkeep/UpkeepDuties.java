package turtlelab.node.app.upkeep;

import java.util.Optional;
import java.util.Set;
import turtlelab.node.base.Closer;
import turtlelab.node.base.Time;
import turtlelab.node.maintenance.AutoCompaction;
import turtlelab.node.maintenance.CorruptionCheck;
import turtlelab.node.maintenance.PeerHashes;
import turtlelab.node.maintenance.compare.DataWatch;
import turtlelab.node.maintenance.compare.PeerSums;
import turtlelab.node.replica.Replica;

/**
 * The starter of the configured background maintenance tasks.
 */
public final class UpkeepDuties {
    private UpkeepDuties() {}

    /** Closing the result stops them. */
    public static Closer start(UpkeepConfig config, Replica replica, PeerSums peers, Time time) {
        var duties = new Closer();
        config.compaction()
                .map(kept -> kept.plan(time.nanos(), replica.state().kv().revision()))
                .ifPresent(plan -> duties.add(AutoCompaction.start(replica, plan, time)));
        if (config.checkPause().isPositive()) {
            duties.add(DataWatch.start(replica, peers, config.checkPause(), time));
        }
        return duties;
    }

    /**
 * Makes clients of a restarted member wait until its data has been verified; {@link #start} begins that check.
 */
    private static void doubt(UpkeepConfig config, Replica replica) {
        var status = replica.status();
        var hasOthers = status.membership().peers().size() > 1;
        if (config.checkPause().isPositive() && status.appliedIndex() > 0 && hasOthers) {
            replica.upkeep().soundness().doubt();
        }
    }

    /**
 * Runs the initial corruption check, if enabled; returns an error if this member's data differs from the others'. In any case it is checked again once it has caught up, before it serves clients. Call this before clients can connect.
 */
    public static Optional<String> refusal(UpkeepConfig config, Replica replica, PeerHashes peers) {
        doubt(config, replica);
        var differing =
                config.checkAtStart() ? CorruptionCheck.differing(replica, peers) : Set.of();
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ("%s found data inconsistency with peers %s: the data of one of them is damaged. Compare them with 'etcdctl endpoint hashkv --cluster', and replace the one that differs: remove it, wipe its data dir, add it again")
                                .formatted(replica.self(), differing));
    }
}
