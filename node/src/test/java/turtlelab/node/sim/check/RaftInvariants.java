package turtlelab.node.sim.check;

import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.engine.EngineLoop;
import turtlelab.node.sim.check.InvariantViolation.Invariant;

/** Invariant checks on one node's Raft core and its outgoing messages. */
public final class RaftInvariants {
    private RaftInvariants() {}

    /** Checks the effective membership and pending changes. */
    public static void check(EngineLoop engine, ClusterModel model) {
        var status = engine.status();
        model.checkMembership(status.self(), status.appliedIndex(), status.membership());
        if (!engine.isLeader()) {
            return;
        }
        var log = engine.raft().log();
        var changes = 0;
        for (long i = status.appliedIndex() + 1; i <= status.lastIndex(); i++) {
            var entry = log.get(i);
            if (entry.kind() == EntryKind.MEMBERSHIP && ++changes > 1 && entry.term() == status.term()) {
                throw new InvariantViolation(Invariant.ONE_CHANGE, "%s leads two changes at once", status.self());
            }
        }
    }

    /** A node that starts a campaign must use the newest membership it knows. */
    public static void checkCampaign(EngineLoop engine) {
        var status = engine.status();
        for (long i = status.appliedIndex() + 1; i <= status.commitIndex(); i++) {
            if (engine.raft().log().get(i).kind() == EntryKind.MEMBERSHIP) {
                throw new InvariantViolation(
                        Invariant.VOTERS_ONLY, "%s campaigns, but has yet to apply the change at %d", status.self(), i);
            }
        }
    }

    /** How far a leader has committed since it was elected. */
    public static void checkCommit(EngineLoop engine, long commitWhenElected) {
        var status = engine.status();
        var commit = status.commitIndex();
        var term = engine.raft().log().term(commit);
        if (commit > commitWhenElected && term >= 0 && term < status.term()) {
            throw new InvariantViolation(
                    Invariant.OWN_TERM_COUNTED,
                    "%s leads term %d and commits entry %d of term %d by counting",
                    status.self(),
                    status.term(),
                    commit,
                    term);
        }
    }

    /** Checks which nodes grant and request votes. */
    public static void check(EngineLoop engine, RaftMessage message, ClusterModel model) {
        switch (message) {
            case RaftMessage.VoteRequest request -> {
                model.votes(request.from(), request.term(), request.from());
                if (!engine.status().membership().isVoter(request.from())) {
                    throw new InvariantViolation(Invariant.VOTERS_ONLY, "%s campaigns without a vote", request.from());
                }
            }
            case RaftMessage.VoteResponse answer
            when answer.granted() -> model.votes(answer.from(), answer.term(), answer.to());
            default -> {}
        }
    }
}
