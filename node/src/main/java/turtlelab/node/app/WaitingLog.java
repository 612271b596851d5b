package turtlelab.node.app;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.join.quorum.Voters;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.work.Duty;
import turtlelab.node.base.work.RarerEachTime;
import turtlelab.node.consensus.Status;
import turtlelab.node.peer.PeerNetwork;
import turtlelab.node.peer.PeerStatus;
import turtlelab.node.replica.Replica;

/**
 * A logger of leader changes and, while there is no leader, of unreachable members: after a few seconds, then with backoff. Runs on its own thread, {@code leader-status-log}.
 */
final class WaitingLog {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingLog.class);
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final int LOOKS_BEFORE_COMPLAINTS = 30;

    private final Replica replica;
    private final PeerNetwork network;
    private MemberId leader = MemberId.NONE;
    private long term;
    private int looksWithoutLeader;
    private RarerEachTime complaints = new RarerEachTime();

    private WaitingLog(Replica replica, PeerNetwork network) {
        this.replica = replica;
        this.network = network;
    }

    static Duty start(Replica replica, PeerNetwork network) {
        return Duty.start("leader-status-log", new WaitingLog(replica, network)::run);
    }

    private void run(Duty duty) throws InterruptedException {
        while (duty.rest(LOOK)) {
            look(replica.status());
        }
    }

    private void look(Status status) {
        if (!status.hasLeader()) {
            if (++looksWithoutLeader % LOOKS_BEFORE_COMPLAINTS == 0) {
                complain(status, network.statuses());
            }
        } else if (looksWithoutLeader > 0) {
            looksWithoutLeader = 0;
            complaints = new RarerEachTime();
        }
        if (!status.leader().equals(leader) || (status.hasLeader() && status.term() != term)) {
            tell(status);
            leader = status.leader();
            term = status.term();
        }
    }

    private void complain(Status status, List<PeerStatus> peers) {
        var reached = peers.stream().filter(PeerStatus::active).map(PeerStatus::address).toList();
        if (complaints.isDue(reached)) {
            LOG.warn("{}", complaint(status, peers));
        }
    }

    private void tell(Status status) {
        if (!status.hasLeader()) {
            LOG.warn("lost leader {} at term {}", leader, status.term());
        } else if (status.leader().equals(status.self())) {
            LOG.info("{} became leader at term {}", status.self(), status.term());
        } else {
            LOG.info("elected leader {} at term {}", status.leader(), status.term());
        }
    }

    static String complaint(Status status, List<PeerStatus> peers) {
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
                                : missing.stream()
                                        .map(WaitingLog::text)
                                        .collect(Collectors.joining(", ")));
    }

    private static String text(PeerStatus peer) {
        var problem = peer.problem().isEmpty() ? "not tried yet" : peer.problem();
        return "%s at %s (%s)".formatted(peer.address().id(), peer.address().urls(), problem);
    }
}
