package turtlelab.node.labcontrol;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.raft.RaftRules;
import turtlelab.node.consensus.raft.log.LogWindow;

/** The safety rules of a challenge's node, of which one can be turned off until it exits. */
final class ChallengeRules extends RaftRules {
    private static final Logger LOG = LoggerFactory.getLogger(ChallengeRules.class);

    private volatile @Nullable SafetyRule off;

    void turnOff(SafetyRule rule) {
        if (off != rule) {
            LOG.warn("{} This node can lose or invent data.", rule.warning());
        }
        off = rule;
    }

    @Override
    public boolean upToDate(LogPosition candidate, LogPosition own) {
        return off == SafetyRule.ELECTION_RESTRICTION || super.upToDate(candidate, own);
    }

    @Override
    public boolean mayCommit(long entryTerm, long currentTerm) {
        return off == SafetyRule.OWN_TERM_COMMIT || super.mayCommit(entryTerm, currentTerm);
    }

    @Override
    public HardState toPersist(HardState state) {
        return off == SafetyRule.PERSISTED_VOTE
                ? new HardState(state.term(), MemberId.NONE, state.commit())
                : super.toPersist(state);
    }

    /** Without the check, any entry at that index will do; a log still has no gaps. */
    @Override
    public boolean previousMatches(LogWindow log, LogPosition previous) {
        return off == SafetyRule.CONSISTENCY_CHECK
                ? previous.index() <= log.lastIndex()
                : super.previousMatches(log, previous);
    }

    @Override
    public boolean readConfirmed(boolean quorumAcked) {
        return off == SafetyRule.READ_INDEX || super.readConfirmed(quorumAcked);
    }
}
