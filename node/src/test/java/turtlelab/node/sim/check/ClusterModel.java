package turtlelab.node.sim.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.InvariantViolation.Invariant;

/**
 * The simulator's model of the committed log. The first node to apply an entry records it; all
 * others must match.
 */
public final class ClusterModel {
    private final FaultCoverage coverage;
    private final List<Slot> slots = new ArrayList<>();
    private final Map<Long, MemberId> leaders = new HashMap<>();
    private final Map<LogPosition, MemberId> votes = new HashMap<>();
    private final Map<LogPosition, Long> positions = new HashMap<>();

    public ClusterModel(FaultCoverage coverage) {
        this.coverage = coverage;
        slots.add(new Slot(0, 0, 0, 0, Membership.EMPTY));
    }

    public long lastIndex() {
        return slots.size() - 1L;
    }

    /** The membership at the highest index that any node has applied. */
    public Membership membership() {
        return slots.getLast().membership();
    }

    public int leadersSoFar() {
        return leaders.size();
    }

    public long hashAt(long index) {
        return index <= lastIndex() ? slot(index).hash() : -1;
    }

    /** Records an election win, with the terms of the winner's log. */
    public void elected(MemberId node, long term, TermLog log) {
        var other = leaders.putIfAbsent(term, node);
        if (other != null && !other.equals(node)) {
            throw new InvariantViolation(Invariant.ONE_LEADER, "%s and %s in term %d", other, node, term);
        }
        coverage.count(Fact.LEADERS);
        for (long index = lastIndex(); index > log.start(); index--) {
            var slot = slot(index);
            if (slot.knownInTerm() < term) {
                if (log.termAt(index) != slot.term()) {
                    throw new InvariantViolation(
                            Invariant.LEADER_COMPLETENESS,
                            "%s leads term %d with term %d at index %d, where %d is committed",
                            node,
                            term,
                            log.termAt(index),
                            index,
                            slot.term());
                }
                return;
            }
        }
    }

    /** Records a vote in a term; a candidate votes for itself. */
    public void votes(MemberId node, long term, MemberId candidate) {
        var other = votes.putIfAbsent(new LogPosition(node.value(), term), candidate);
        if (other != null && !other.equals(candidate)) {
            throw new InvariantViolation(
                    Invariant.VOTE_REMEMBERED,
                    "%s votes for %s in term %d, having voted for %s",
                    node,
                    candidate,
                    term,
                    other);
        }
    }

    /** Records that a node logged an entry after one of the given term. */
    public void logged(MemberId node, RaftEntry entry, long previousTerm) {
        var digest = SimulationTrace.mix(digest(entry), previousTerm);
        var known = positions.putIfAbsent(entry.position(), digest);
        if (known != null && known != digest) {
            throw new InvariantViolation(Invariant.LOG_MATCHING, "%s has another entry at %s", node, entry.position());
        }
    }

    /** Records an applied entry; a membership change comes with the node's resulting membership. */
    public void applied(MemberId node, RaftEntry entry, long nodeTerm, @Nullable Change change, long hash) {
        if (entry.index() > lastIndex() + 1) {
            throw new InvariantViolation(Invariant.APPLY_IN_ORDER, "%s skips to %d", node, entry.index());
        }
        if (entry.index() == lastIndex() + 1) {
            write(entry, nodeTerm, change);
        }
        var slot = slot(entry.index());
        if (slot.term() != entry.term() || slot.digest() != digest(entry)) {
            throw new InvariantViolation(
                    Invariant.COMMITTED_STAYS,
                    "%s applies an entry of term %d at index %d, where one of term %d was applied",
                    node,
                    entry.term(),
                    entry.index(),
                    slot.term());
        }
        checkState(node, entry.index(), hash);
        if (change != null) {
            checkMembership(node, entry.index(), change.result());
        }
    }

    /**
     * Records the bootstrap entries, which are committed from the start.
     *
     * @return the initial membership
     */
    public Membership bootstrapped(MemberId node, List<RaftEntry> entries, Collection<Peer> initialMembers) {
        var peers =
                initialMembers.stream().sorted(Comparator.comparing(Peer::id)).toList();
        var membership = Membership.EMPTY;
        for (int i = 0; i < entries.size(); i++) {
            var add = new MembershipChange.AddVoter(
                    peers.get(i).id(), peers.get(i).peerUrls());
            membership = membership.after(add);
            var entry = entries.get(i);
            var change = new Change(add, Optional.empty(), membership);
            applied(node, entry, entry.term(), change, hash(hashAt(entry.index() - 1), entry));
        }
        return membership;
    }

    public void checkState(MemberId node, long index, long hash) {
        if (index > lastIndex() || slot(index).hash() != hash) {
            throw new InvariantViolation(Invariant.EQUAL_STATE, "%s differs at index %d", node, index);
        }
    }

    public void checkMembership(MemberId node, long index, Membership membership) {
        if (index <= lastIndex() && !slot(index).membership().equals(membership)) {
            throw new InvariantViolation(
                    Invariant.MEMBERSHIP,
                    "%s has %s at index %d instead of %s",
                    node,
                    membership.members(),
                    index,
                    slot(index).membership().members());
        }
    }

    public static long hash(long before, RaftEntry entry) {
        return SimulationTrace.mix(SimulationTrace.mix(before, entry.index()), digest(entry) ^ entry.term());
    }

    private void write(RaftEntry entry, long nodeTerm, @Nullable Change change) {
        var before = slots.getLast();
        var membership = change == null ? before.membership() : after(before, change);
        var hash = hash(before.hash(), entry);
        slots.add(new Slot(entry.term(), digest(entry), hash, nodeTerm, membership));
        coverage.count(Fact.ENTRIES_COMMITTED);
    }

    private Membership after(Slot before, Change change) {
        if (before.membership().refusal(change.change()).isPresent()) {
            coverage.count(Fact.CHANGES_REFUSED);
            return before.membership();
        }
        coverage.count(Fact.CHANGES_APPLIED);
        var next = before.membership().after(change.change());
        var gone = new HashSet<>(before.membership().voters());
        gone.removeAll(next.voters());
        var come = new HashSet<>(next.voters());
        come.removeAll(before.membership().voters());
        if (gone.size() + come.size() > 1) {
            throw new InvariantViolation(Invariant.MEMBERSHIP, "quorums may not overlap at %s", next);
        }
        return next;
    }

    private Slot slot(long index) {
        return slots.get((int) index);
    }

    public static long digest(RaftEntry entry) {
        return entry.kind().name().hashCode() + 31L * entry.data().hashCode() + 1;
    }

    /** A change and the membership that the node reports after it. */
    public record Change(MembershipChange change, Optional<?> refusal, Membership result) {}

    /**
     * One index, as first applied.
     *
     * @param knownInTerm the term in which a node first applied it: it was committed then at the
     *     latest
     */
    private record Slot(long term, long digest, long hash, long knownInTerm, Membership membership) {}
}
