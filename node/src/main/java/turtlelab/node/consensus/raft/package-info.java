/**
 * The Raft algorithm, as a deterministic state machine without clock, thread or I/O.
 *
 * <p>The caller passes each event, such as a tick, a message or a client's write, to {@link Raft#step}. It then takes
 * a {@link Ready}, which says what to write to disk, what to send and what to apply. When that work is done, it reports
 * back with another event. A real node and the simulator therefore run the same code.
 *
 * <p>Numbers such as (3.6.1) are sections of Diego Ongaro's thesis, <a
 * href="https://github.com/ongardie/dissertation">Consensus: Bridging Theory and Practice</a>. Its Figure 3.1 has the
 * algorithm on one page. {@code docs/internals/raft.md} lists where this implementation departs from it.
 *
 * <h2>Reading order</h2>
 *
 * <ol>
 *   <li>{@link RaftState} is what a node knows: its term, vote, log and commit index.
 *   <li>{@link RaftRules} has each safety rule as one short method, with the reason for it.
 *   <li>{@code Raft.routeByTerm} compares terms before a role sees a message (3.3).
 *   <li>An election (3.4) runs through {@code Follower.tick}, {@code Candidate.begin}, {@code VoteHandler.handle},
 *       {@code Candidate.recordVote} and {@code Leader.begin}.
 *   <li>A write (3.5) runs through {@code Leader.propose}, {@code Replication.sendEntries}, {@code Follower.append},
 *       {@code Leader.accepted} and {@code Leader.commit}. If the logs differ, {@code Follower.reject} and
 *       {@code Progress.rejected} search for the last entry that they share.
 *   <li>A linearizable read (6.4) runs through {@code Leader.queueRead}, {@code Leader.flush} and
 *       {@code Leader.confirmReads}.
 * </ol>
 *
 * <p>Forwarding, leadership transfer, snapshots and the memory limits can wait for a second reading.
 *
 * <h2>Where each guarantee comes from</h2>
 *
 * <p>These are the five properties of the thesis' Figure 3.2.
 *
 * <ul>
 *   <li><b>Election Safety.</b> A term has at most one leader, because a node votes once in a term
 *       ({@code VoteHandler.checkVoteIsFree}) and remembers that after a crash ({@code RaftRules.toPersist}).
 *   <li><b>Leader Append-Only.</b> A leader never changes its entries. Only a follower calls {@code RaftState.replace}.
 *   <li><b>Log Matching.</b> Two logs that share an entry share all earlier ones ({@code RaftRules.previousMatches}).
 *   <li><b>Leader Completeness.</b> Every leader has all entries that were committed in earlier terms
 *       ({@code RaftRules.upToDate} and {@code RaftRules.mayCommit}).
 *   <li><b>State Machine Safety.</b> All nodes apply the same entry at each index, because they apply only committed
 *       entries, in order ({@code RaftState.takeCommitted}).
 * </ul>
 */
@NullMarked
package turtlelab.node.consensus.raft;

import org.jspecify.annotations.NullMarked;
