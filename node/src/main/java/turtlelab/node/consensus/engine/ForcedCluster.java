package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.wal.LogStore;
import turtlelab.node.consensus.wire.ChangeCodec;
import turtlelab.node.consensus.wire.MalformedMessageException;

/**
 * The implementation of {@code --force-new-cluster}: makes this member the only one, with the data
 * it has, after a permanent loss of quorum. Appends the removal of all other members to the log, in
 * a new term and marked committed, as if this member had been elected.
 *
 * <p>All log entries are kept, even those not known here to be committed: the lost members may have
 * acknowledged them. (etcd discards them.)
 */
public final class ForcedCluster {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedCluster.class);

    private final MemberId self;

    private ForcedCluster(MemberId self) {
        this.self = self;
    }

    /**
     * Appends the changes that make this the only member, unless it already is. Durable on return.
     */
    public static void force(LogStore log, AppliedState state, MemberId self) throws IOException {
        var found = log.recovered();
        var last = Math.max(found.last().index(), state.position().index());
        var term = Math.max(found.hardState().term(), state.position().term()) + 1;
        var changes = new ForcedCluster(self).changes(membership(log, found, state));
        if (changes.isEmpty()) {
            commitAll(log, found);
            return;
        }
        var entries = new ArrayList<RaftEntry>();
        for (var change : changes) {
            var data = ChangeCodec.encode(change, Bytes.EMPTY);
            entries.add(new RaftEntry(last + 1 + entries.size(), term, EntryKind.MEMBERSHIP, data));
        }
        LOG.warn("forcing a new cluster: from now on {} is its only member, all others are removed", self);
        if (state.position().index() > found.last().index()) {
            log.restart(
                    state.position(), new HardState(term, self, state.position().index()));
        }
        log.append(new HardState(term, self, entries.getLast().index()), entries);
        log.sync();
    }

    private List<MembershipChange> changes(Membership membership) {
        var changes = new ArrayList<MembershipChange>();
        if (membership.contains(self) && !membership.isVoter(self)) {
            changes.add(new MembershipChange.Promote(self));
        }
        for (var peer : membership.peers()) {
            if (!peer.id().equals(self)) {
                changes.add(new MembershipChange.Remove(peer.id()));
            }
        }
        return changes;
    }

    /**
     * After a power loss during the write, the removals may be in the log but not marked committed.
     */
    private static void commitAll(LogStore log, LogStore.Recovered found) throws IOException {
        var hard = found.hardState();
        if (hard.commit() < found.last().index()) {
            log.append(new HardState(hard.term(), hard.vote(), found.last().index()), List.of());
            log.sync();
        }
    }

    /** The membership as of the end of the log. */
    private static Membership membership(LogStore log, LogStore.Recovered found, AppliedState state)
            throws IOException {
        var changes = new ArrayList<RaftEntry>();
        Consumer<RaftEntry> collect = entry -> {
            if (entry.kind() == EntryKind.MEMBERSHIP && entry.index() > state.index()) {
                changes.add(entry);
            }
        };
        log.replay(state.index() + 1, collect);
        found.entries().forEach(collect);
        var membership = state.membership();
        for (var change : changes) {
            membership = after(membership, change);
        }
        return membership;
    }

    private static Membership after(Membership membership, RaftEntry entry) throws IOException {
        try {
            var change = ChangeCodec.decode(entry.data()).change();
            return membership.refusal(change).isPresent() ? membership : membership.after(change);
        } catch (MalformedMessageException e) {
            throw new IOException("entry " + entry.index() + " of the log is not a valid membership change", e);
        }
    }
}
