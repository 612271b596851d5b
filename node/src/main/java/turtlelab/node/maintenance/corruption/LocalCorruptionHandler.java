package turtlelab.node.maintenance.corruption;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.replica.Replica;
import turtlelab.node.replica.maintenance.CorruptionGate;

/**
 * A handler for corruption of this member's own data: it logs once, stops serving the data and
 * gives up leadership.
 */
final class LocalCorruptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCorruptionHandler.class);

    private final Replica replica;
    private final CorruptionAlarms alarms;
    private final CorruptionGate gate;
    private boolean isCompared;

    LocalCorruptionHandler(Replica replica, CorruptionAlarms alarms) {
        this.replica = replica;
        this.alarms = alarms;
        this.gate = replica.maintenance().corruptionGate();
        this.isCompared = !gate.isPending();
    }

    /** Whether clients wait for the comparison after a start. */
    boolean isPending() {
        return gate.isPending();
    }

    /**
     * Whether this member was never compared since its start, or refuses clients though the cluster
     * has no alarm about it any more.
     */
    boolean needsComparison() {
        return !isCompared || (gate.isCorrupt() && !alarms.isRaised(replica.self()));
    }

    /** Applies the result of a comparison. Without a result, waiting clients are let through. */
    void applyResult(Optional<HashRound> round) {
        isCompared |= round.isPresent();
        if (round.filter(it -> it.corrupt().contains(replica.self())).isPresent()) {
            markCorrupt();
        } else if (isPending() || round.filter(HashRound::hasResponses).isPresent()) {
            gate.markTrusted();
        }
    }

    private void markCorrupt() {
        if (!gate.isCorrupt()) {
            LOG.error(
                    "the data of this member differ from the majority's, so it serves no clients; {}",
                    alarms.fix(replica.self()));
        }
        gate.markCorrupt();
    }

    /** Acts on the cluster's alarm, from which a restarted member learns that it is corrupt. */
    void poll() {
        if (alarms.isRaised(replica.self())) {
            markCorrupt();
        }
        if (gate.isCorrupt() && replica.status().role() == RaftRole.LEADER) {
            transferLeadership();
        }
    }

    private void transferLeadership() {
        for (var voter : replica.status().membership().voters()) {
            if (mayLead(voter) && replica.transferLeadership(voter).join().isEmpty()) {
                return;
            }
        }
    }

    private boolean mayLead(MemberId voter) {
        return !voter.equals(replica.self()) && !alarms.isRaised(voter);
    }
}
