package turtlelab.node.app.maintenance;

import java.util.Optional;
import java.util.Set;
import turtlelab.node.base.Closer;
import turtlelab.node.base.TimeSource;
import turtlelab.node.maintenance.AutoCompaction;
import turtlelab.node.maintenance.InitialCorruptionCheck;
import turtlelab.node.maintenance.PeerHashClient;
import turtlelab.node.maintenance.corruption.CorruptionChecker;
import turtlelab.node.maintenance.corruption.StateHashClient;
import turtlelab.node.replica.Replica;

/** The starter of the configured background maintenance tasks. */
public final class MaintenanceTasks {
    private MaintenanceTasks() {}

    /** Closing the result stops them. */
    public static Closer start(MaintenanceConfig config, Replica replica, StateHashClient peers, TimeSource time) {
        var tasks = new Closer();
        config.compaction()
                .map(retention ->
                        retention.compactor(time.nanos(), replica.state().kv().revision()))
                .ifPresent(compactor -> tasks.add(AutoCompaction.start(replica, compactor, time)));
        if (config.checkInterval().isPositive()) {
            tasks.add(CorruptionChecker.start(replica, peers, config.checkInterval(), time));
        }
        return tasks;
    }

    /**
     * Makes clients of a restarted member wait until its data has been verified; {@link #start}
     * begins that check.
     */
    private static void markUnverified(MaintenanceConfig config, Replica replica) {
        var status = replica.status();
        var hasOthers = status.membership().peers().size() > 1;
        if (config.checkInterval().isPositive() && status.appliedIndex() > 0 && hasOthers) {
            replica.maintenance().corruptionGate().markUnverified();
        }
    }

    /**
     * Runs the initial corruption check, if enabled; returns an error if this member's data differs
     * from the others'. In any case it is checked again once it has caught up, before it serves
     * clients. Call this before clients can connect.
     */
    public static Optional<String> checkAtStartup(MaintenanceConfig config, Replica replica, PeerHashClient peers) {
        markUnverified(config, replica);
        var differing = config.checkAtStart() ? InitialCorruptionCheck.differing(replica, peers) : Set.of();
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of(("%s found data inconsistency with peers %s: the data of one of them is damaged."
                                + " Compare them with 'etcdctl endpoint hashkv --cluster',"
                                + " and replace the one that differs: remove it, wipe its data dir, add it again")
                        .formatted(replica.self(), differing));
    }
}
