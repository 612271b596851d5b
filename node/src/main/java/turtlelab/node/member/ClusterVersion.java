package turtlelab.node.member;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.work.Duty;
import turtlelab.node.consensus.Role;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;

/**
 * The leader's task that sets the cluster version: the lowest until every member has been seen, then this program's. Runs on thread {@code cluster-version}.
 */
public final class ClusterVersion {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterVersion.class);
    static final String LOWEST = "3.0.0";
    static final String CURRENT = "3.4.0";
    private static final String UNDECIDED = "not_decided";
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration SHORT_PAUSE = Duration.ofMillis(10);

    private final Replica replica;
    private final Connections connections;

    private ClusterVersion(Replica replica, Connections connections) {
        this.replica = replica;
        this.connections = connections;
    }

    public static Duty start(Replica replica, Connections connections) {
        return Duty.start("cluster-version", new ClusterVersion(replica, connections)::run);
    }

    private void run(Duty duty) throws InterruptedException {
        do {
            var next = due(replica, connections);
            if (next.isPresent()) {
                set(next.get());
            }
        } while (duty.rest(pause(replica)));
    }

    /**
 * The first decision takes a v2 index, so it must follow a new node's publication at once, as in etcd. Otherwise a fast client's first key would take that index.
 */
    static Duration pause(Replica replica) {
        return replica.state().clusterVersion().equals(UNDECIDED) ? SHORT_PAUSE : PAUSE;
    }

    /** What this member should set the version to now; empty for most of the time. */
    static Optional<String> due(Replica replica, Connections connections) {
        var version = replica.state().clusterVersion();
        var self = replica.state().members().find(replica.self());
        // The leader publishes itself first, as in etcd: the order shows in a new node's v2 index.
        if (replica.status().role() != Role.LEADER
                || version.equals(CURRENT)
                || self.filter(member -> member.started()).isEmpty()) {
            return Optional.empty();
        }
        var all =
                replica.state().members().list().stream()
                        .filter(member -> !member.id().equals(replica.self()))
                        .allMatch(member -> connections.activeFor(member.id()).isPresent());
        if (all) {
            return Optional.of(CURRENT);
        }
        return version.equals(UNDECIDED) ? Optional.of(LOWEST) : Optional.empty();
    }

    private void set(String version) throws InterruptedException {
        try {
            var outcome = replica.execute(new Command.SetClusterVersion(version)).get();
            if (outcome instanceof Outcome.Applied) {
                LOG.info("set the cluster version to {}", version);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the replica must not fail", e);
        }
    }
}
