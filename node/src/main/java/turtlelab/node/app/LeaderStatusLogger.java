package turtlelab.node.app;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.quorum.Voters;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.concurrent.BackgroundTask;
import turtlelab.node.base.concurrent.LogBackoff;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.replica.Replica;
import turtlelab.node.transport.PeerStatus;
import turtlelab.node.transport.PeerTransport;

/**
 * A logger of leader changes and, while there is no leader, of unreachable members: after a few
 * seconds, then with backoff. Runs on its own thread, {@code leader-status-log}.
 */
final class LeaderStatusLogger {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderStatusLogger.class);
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(3);

    private final Replica replica;
    private final PeerTransport transport;
    private MemberId leader = MemberId.NONE;
    private long term;
    private volatile RoleChange latest = new RoleChange(RaftRole.FOLLOWER, 0, MemberId.NONE);
    private LogBackoff backoff = new LogBackoff();

    private LeaderStatusLogger(Replica replica, PeerTransport transport) {
        this.replica = replica;
        this.transport = transport;
    }

    static BackgroundTask start(LocalReplica replica, PeerTransport transport) {
        var logger = new LeaderStatusLogger(replica, transport);
        var task = BackgroundTask.start("leader-status-log", logger::run);
        replica.onRoleChange(change -> {
            logger.latest = change;
            task.wake();
        });
        return task;
    }

    private void run(BackgroundTask task) throws InterruptedException {
        var warning = Deadline.in(WARNING_INTERVAL, Clock.SYSTEM);
        while (task.pause(leader.isNone() ? warning.left() : BackgroundTask.UNTIL_WOKEN)) {
            var now = latest;
            if (!now.leader().equals(leader) || (!leader.isNone() && now.term() != term)) {
                logChange(now);
                leader = now.leader();
                term = now.term();
                backoff = new LogBackoff();
                warning = Deadline.in(WARNING_INTERVAL, Clock.SYSTEM);
            } else if (leader.isNone() && warning.isOver()) {
                warnNoLeader(replica.status(), transport.statuses());
                warning = Deadline.in(WARNING_INTERVAL, Clock.SYSTEM);
            }
        }
    }

    private void warnNoLeader(RaftStatus status, List<PeerStatus> peers) {
        var reached = peers.stream()
                .filter(PeerStatus::active)
                .map(PeerStatus::address)
                .toList();
        if (backoff.isDue(reached)) {
            LOG.warn("{}", noLeaderMessage(status, peers));
        }
    }

    private void logChange(RoleChange now) {
        if (now.leader().isNone()) {
            LOG.warn("lost leader {} at term {}", leader, now.term());
        } else if (now.leader().equals(replica.self())) {
            LOG.info("{} became leader at term {}", replica.self(), now.term());
        } else {
            LOG.info("elected leader {} at term {}", now.leader(), now.term());
        }
    }

    static String noLeaderMessage(RaftStatus status, List<PeerStatus> peers) {
        var missing = new ArrayList<>(peers);
        missing.removeIf(PeerStatus::active);
        var voters = status.membership().voters().size();
        if (voters == 0) {
            return "not yet a member: waiting for the leader of the cluster to connect";
        }
        return "no leader yet: %d of %d members reachable, %d needed; missing: %s"
                .formatted(
                        1 + peers.size() - missing.size(),
                        1 + peers.size(),
                        Voters.quorum(voters),
                        missing.isEmpty()
                                ? "none"
                                : missing.stream().map(LeaderStatusLogger::text).collect(Collectors.joining(", ")));
    }

    private static String text(PeerStatus peer) {
        var problem = peer.problem().isEmpty() ? "not tried yet" : peer.problem();
        return "%s at %s (%s)".formatted(peer.address().id(), peer.address().urls(), problem);
    }
}
