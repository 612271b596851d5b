package turtlelab.node.mutation;

import static turtlelab.node.sim.check.InvariantViolation.Invariant.APPLY_IN_ORDER;
import static turtlelab.node.sim.check.InvariantViolation.Invariant.NODE_STOPPED;
import static turtlelab.node.sim.check.InvariantViolation.Invariant.ONE_CHANGE;
import static turtlelab.node.sim.check.InvariantViolation.Invariant.TERM_DURABLE;
import static turtlelab.node.sim.check.InvariantViolation.Invariant.VOTERS_ONLY;

import java.util.List;

/** Mutations that make members disagree or cause needless elections. */
final class ConsensusMutations {
    static final List<SourceMutation> ALL = List.of(
            new SourceMutation(
                    "the log is truncated before the state is durable",
                    "consensus/engine/EngineLoop.java",
                    "Math.min(applied.durable(), unneeded); if (applied.durable() > durable && upTo > released)",
                    "unneeded; if (upTo > released)",
                    MutationDetector.simulator(NODE_STOPPED)),
            new SourceMutation(
                    "a new leader ignores a pending membership change",
                    "consensus/raft/Leader.java",
                    "pendingChange = state.log.lastIndex(); for",
                    "for",
                    MutationDetector.leaderFaultSimulator(ONE_CHANGE)),
            new SourceMutation(
                    "a member campaigns with an unapplied change",
                    "consensus/raft/RaftState.java",
                    "for (long index = applied + 1; index <= commit; index++)",
                    "for (long index = commit; index < commit; index++)",
                    MutationDetector.simulator(VOTERS_ONLY)),
            new SourceMutation(
                    "an accepted forwarded write is rejected after a restart",
                    "consensus/raft/ForwardedProposals.java",
                    "request.term() > termAtStart",
                    "request.term() > 0",
                    MutationDetector.simulator(APPLY_IN_ORDER)),
            new SourceMutation(
                    "a torn write loses the commit of a membership change",
                    "consensus/raft/RaftRules.java",
                    "if (change && later) { return index; }",
                    "if (change && later) { return written; }",
                    MutationDetector.script("Two changes of members soon after each other")),
            new SourceMutation(
                    "a node sends messages before its term is durable",
                    "consensus/raft/RaftState.java",
                    "return unstable.onDisk().term() == term;",
                    "return true;",
                    MutationDetector.simulator(TERM_DURABLE)),
            new SourceMutation(
                    "a single voter leads before its vote is durable",
                    "consensus/raft/RaftRules.java",
                    "ownVoteCounts(boolean onDisk) { return onDisk;",
                    "ownVoteCounts(boolean onDisk) { return true;",
                    MutationDetector.script("One voter and a learner")),
            new SourceMutation(
                    "a leader elected by late votes skips leader stickiness",
                    "consensus/raft/Raft.java",
                    "state.timer.reset(); state.leader(state.self());",
                    "state.leader(state.self());",
                    MutationDetector.script("A vote that comes late makes a leader")));

    private ConsensusMutations() {}
}
