package turtlelab.node.app;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.quorum.Voters;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.concurrent.BackgroundTask;
import turtlelab.node.base.concurrent.LogBackoff;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.replica.Replica;
import turtlelab.node.transport.PeerStatus;
import turtlelab.node.transport.PeerTransport;

/**
 * A logger of leader changes and, while there is no leader, of unreachable members: after a few
 * seconds, then with backoff. Runs on its own thread, {@code leader-status-log}.
 */
final class LeaderStatusLogger {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderStatusLogger.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int POLLS_BEFORE_WARNING = 30;

    private final Replica replica;
    private final PeerTransport transport;
    private MemberId leader = MemberId.NONE;
    private long term;
    private int pollsWithoutLeader;
    private LogBackoff backoff = new LogBackoff();

    private LeaderStatusLogger(Replica replica, PeerTransport transport) {
        this.replica = replica;
        this.transport = transport;
    }

    static BackgroundTask start(Replica replica, PeerTransport transport) {
        return BackgroundTask.start("leader-status-log", new LeaderStatusLogger(replica, transport)::run);
    }

    private void run(BackgroundTask task) throws InterruptedException {
        while (task.pause(POLL_INTERVAL)) {
            poll(replica.status());
        }
    }

    private void poll(RaftStatus status) {
        if (!status.hasLeader()) {
            if (++pollsWithoutLeader % POLLS_BEFORE_WARNING == 0) {
                warnNoLeader(status, transport.statuses());
            }
        } else if (pollsWithoutLeader > 0) {
            pollsWithoutLeader = 0;
            backoff = new LogBackoff();
        }
        if (!status.leader().equals(leader) || (status.hasLeader() && status.term() != term)) {
            logChange(status);
            leader = status.leader();
            term = status.term();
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

    private void logChange(RaftStatus status) {
        if (!status.hasLeader()) {
            LOG.warn("lost leader {} at term {}", leader, status.term());
        } else if (status.leader().equals(status.self())) {
            LOG.info("{} became leader at term {}", status.self(), status.term());
        } else {
            LOG.info("elected leader {} at term {}", status.leader(), status.term());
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
