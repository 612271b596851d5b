package turtlelab.node.maintenance.compare;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Role;
import turtlelab.node.replica.Replica;
import turtlelab.node.replica.upkeep.Soundness;

/**
 * A handler for corruption of this member's own data: it logs once, stops serving the data and gives up leadership.
 */
final class OwnCopy {
    private static final Logger LOG = LoggerFactory.getLogger(OwnCopy.class);

    private final Replica replica;
    private final DataAlarms alarms;
    private final Soundness soundness;
    private boolean isCompared;

    OwnCopy(Replica replica, DataAlarms alarms) {
        this.replica = replica;
        this.alarms = alarms;
        this.soundness = replica.upkeep().soundness();
        this.isCompared = !soundness.isOpen();
    }

    /** Whether clients wait for the comparison after a start. */
    boolean isOpen() {
        return soundness.isOpen();
    }

    /**
     * Whether this member was never compared since its start, or refuses clients though the cluster
     * has no alarm about it any more.
     */
    boolean isUnclear() {
        return !isCompared || (soundness.isWrong() && !alarms.isRaised(replica.self()));
    }

    /**
 * Applies the result of a comparison. Without a result, waiting clients are let through.
 */
    void settle(Optional<Round> round) {
        isCompared |= round.isPresent();
        if (round.filter(it -> it.wrong().contains(replica.self())).isPresent()) {
            condemn();
        } else if (isOpen() || round.filter(Round::isTelling).isPresent()) {
            soundness.trust();
        }
    }

    private void condemn() {
        if (!soundness.isWrong()) {
            LOG.error(
                    "the data of this member differ from the majority's, so it serves no"
                            + " clients; {}",
                    alarms.cure(replica.self()));
        }
        soundness.condemn();
    }

    /**
 * Acts on the cluster's alarm, from which a restarted member learns that it is corrupt.
 */
    void look() {
        if (alarms.isRaised(replica.self())) {
            condemn();
        }
        if (soundness.isWrong() && replica.status().role() == Role.LEADER) {
            handOver();
        }
    }

    private void handOver() {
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
