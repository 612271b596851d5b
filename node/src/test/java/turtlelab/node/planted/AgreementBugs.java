package turtlelab.node.planted;

import static turtlelab.node.sim.check.Violation.Promise.APPLY_IN_ORDER;
import static turtlelab.node.sim.check.Violation.Promise.NODE_STOPPED;
import static turtlelab.node.sim.check.Violation.Promise.ONE_CHANGE;
import static turtlelab.node.sim.check.Violation.Promise.TERM_DURABLE;
import static turtlelab.node.sim.check.Violation.Promise.VOTERS_ONLY;

import java.util.List;

/**
 * Mutations that make members disagree or cause needless elections.
 */
final class AgreementBugs {
    static final List<PlantedBug> ALL =
            List.of(
                    new PlantedBug(
                            "the log is cut before the state is on disk",
                            "consensus/engine/EngineLoop.java",
                            "Math.min(applied.durable(), Math.max(tail,"
                                + " raft.log().start().index())); if (applied.durable() > durable"
                                + " && upTo > released)",
                            "Math.max(tail, raft.log().start().index()); if (upTo > released)",
                            Judge.simulator(NODE_STOPPED)),
                    new PlantedBug(
                            "a new leader forgets a pending change of members",
                            "consensus/raft/Leader.java",
                            "pendingChange = core.log.lastIndex(); for",
                            "for",
                            Judge.simulatorOfFallingLeaders(ONE_CHANGE)),
                    new PlantedBug(
                            "a member campaigns with an unapplied change",
                            "consensus/raft/Core.java",
                            "for (long index = applied + 1; index <= commit; index++)",
                            "for (long index = commit; index < commit; index++)",
                            Judge.simulator(VOTERS_ONLY)),
                    new PlantedBug(
                            "a forwarded write is told \"not taken\" after a restart though it was",
                            "consensus/raft/Forwards.java",
                            "request.term() > termAtStart",
                            "request.term() > 0",
                            Judge.simulator(APPLY_IN_ORDER)),
                    new PlantedBug(
                            "a torn write takes the news of a change of members along",
                            "consensus/raft/RaftRules.java",
                            "if (change && later) { return index; }",
                            "if (change && later) { return written; }",
                            Judge.script("Two changes of members soon after each other")),
                    new PlantedBug(
                            "a node speaks in a term that is not on its disk",
                            "consensus/raft/Core.java",
                            "return disk.onDisk().term() == term;",
                            "return true;",
                            Judge.simulator(TERM_DURABLE)),
                    new PlantedBug(
                            "a lone voter leads before its vote is on disk",
                            "consensus/raft/RaftRules.java",
                            "ownVoteCounts(boolean onDisk) { return onDisk;",
                            "ownVoteCounts(boolean onDisk) { return true;",
                            Judge.script("One voter and a learner")),
                    new PlantedBug(
                            "a leader that won late takes part in other elections",
                            "consensus/raft/Raft.java",
                            "core.timer.reset(); core.leader(core.self());",
                            "core.leader(core.self());",
                            Judge.script("A vote that comes late makes a leader")));

    private AgreementBugs() {}
}
