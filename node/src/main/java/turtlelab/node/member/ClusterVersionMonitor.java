package turtlelab.node.member;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.base.concurrent.BackgroundTask;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;

/**
 * The leader's task that sets the cluster version: the lowest until every member has been seen,
 * then this program's. Runs on thread {@code cluster-version}, which ends once the version is current.
 */
public final class ClusterVersionMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterVersionMonitor.class);
    static final String LOWEST = "3.0.0";
    static final String CURRENT = ServerInfo.STORED_CLUSTER_VERSION;
    private static final String UNDECIDED = "not_decided";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Replica replica;
    private final PeerConnectivity connectivity;

    private ClusterVersionMonitor(Replica replica, PeerConnectivity connectivity) {
        this.replica = replica;
        this.connectivity = connectivity;
    }

    public static BackgroundTask start(Replica replica, PeerConnectivity connectivity) {
        var task = BackgroundTask.start("cluster-version", new ClusterVersionMonitor(replica, connectivity)::run);
        // The first decision takes a v2 index, so it must follow a new node's publication at once, as in etcd.
        // Otherwise a fast client's first key would take that index.
        replica.onPublication(task::wake);
        task.wake();
        return task;
    }

    private void run(BackgroundTask task) throws InterruptedException {
        do {
            var next = due(replica, connectivity);
            if (next.isPresent()) {
                set(next.get());
            }
        } while (!replica.state().clusterVersion().equals(CURRENT) && task.pause(pollInterval(replica)));
    }

    /** Only a leader waits for connections, which publish nothing. A new leader is woken by its first entry. */
    private static Duration pollInterval(Replica replica) {
        return replica.status().role() == RaftRole.LEADER ? POLL_INTERVAL : BackgroundTask.UNTIL_WOKEN;
    }

    /** What this member should set the version to now; empty for most of the time. */
    static Optional<String> due(Replica replica, PeerConnectivity connectivity) {
        var version = replica.state().clusterVersion();
        var self = replica.state().members().find(replica.self());
        // The leader publishes itself first, as in etcd: the order shows in a new node's v2 index.
        if (replica.status().role() != RaftRole.LEADER
                || version.equals(CURRENT)
                || self.filter(member -> member.started()).isEmpty()) {
            return Optional.empty();
        }
        var all = replica.state().members().list().stream()
                .filter(member -> !member.id().equals(replica.self()))
                .allMatch(member -> connectivity.activeFor(member.id()).isPresent());
        if (all) {
            return Optional.of(CURRENT);
        }
        return version.equals(UNDECIDED) ? Optional.of(LOWEST) : Optional.empty();
    }

    private void set(String version) throws InterruptedException {
        try {
            var outcome =
                    replica.execute(new Command.SetClusterVersion(version)).get();
            if (outcome instanceof Outcome.Applied) {
                LOG.debug("set the cluster version to {}", version);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the replica must not fail", e);
        }
    }
}
