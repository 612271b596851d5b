package turtlelab.node.sim.member;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine.AppliedChange;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.MalformedCommandException;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.InvariantViolation.Invariant;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.StateView;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KeyValue;
import turtlelab.node.state.mvcc.KvResponse;
import turtlelab.node.state.mvcc.KvResult;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.RangeOptions;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/**
 * The state that every member must match. It is in memory, applies each entry when the first member
 * does, never restarts, and records its hash at every index.
 */
final class ReferenceState {
    private static final KeyRange EVERYTHING = new KeyRange(Bytes.wrap(new byte[1]), Bytes.wrap(new byte[1]));

    private final ReplicatedState state;
    private final List<Integer> sums = new ArrayList<>();
    private final Map<Long, ApplyResult> results = new HashMap<>();
    private final NavigableMap<Long, Membership> memberships = new TreeMap<>();
    private final Set<ProposalId> proposals = new HashSet<>();
    private final Set<Bytes> refused = new HashSet<>();

    ReferenceState(ReplicatedState state) {
        this.state = state;
        sums.add(ReplicatedState.open(Storage.inMemory()).hash()); // a new member starts empty
        memberships.put(0L, Membership.EMPTY);
    }

    /** For a cluster that starts empty. */
    static ReferenceState empty() {
        return new ReferenceState(ReplicatedState.open(Storage.inMemory()));
    }

    /** For a cluster restored from a snapshot; it starts after the bootstrap entries. */
    static ReferenceState of(RestoredSnapshot snapshot) {
        var storage = Storage.inMemory();
        snapshot.restoreInto(storage, SnapshotMetadata.ORIGIN);
        return new ReferenceState(ReplicatedState.open(storage));
    }

    /** Starts after the bootstrap entries of the restored initial members. */
    void begin(Membership initialMembers) {
        if (sums.size() == 1) {
            setMembers(initialMembers);
            for (int index = 1; index <= initialMembers.members().size(); index++) {
                state.publish(index);
                sums.add(state.hash());
            }
            memberships.put((long) initialMembers.members().size(), initialMembers);
        }
    }

    Membership membershipAt(long index) {
        return memberships.floorEntry(index).getValue();
    }

    /** Called when any member applies a command or an empty entry. */
    void applied(RaftEntry entry) {
        if (isNew(entry)) {
            if (entry.kind() == EntryKind.COMMAND) {
                apply(entry);
            }
            note(entry);
        }
    }

    void changed(RaftEntry entry, AppliedChange change, Membership after) {
        if (isNew(entry)) {
            if (change.refusal().isEmpty()) {
                setMembers(after);
                state.countMembershipChange(change.change() instanceof MembershipChange.Remove ? 2 : 1);
                memberships.put(entry.index(), after);
            }
            note(entry);
        }
    }

    /** Checks a member's state hash. */
    void check(MemberId member, long index, int sum) {
        if (sums.get((int) index) != sum) {
            throw new InvariantViolation(Invariant.EQUAL_STATE, "%s has other data than the log at %d", member, index);
        }
    }

    /** Checks the result that a client received for the entry at an index. */
    void check(long index, ApplyResult returned) {
        if (!returned.equals(results.get(index))) {
            throw new InvariantViolation(
                    Invariant.EQUAL_STATE,
                    "a client was told %s for entry %d, which came to %s",
                    returned,
                    index,
                    results.get(index));
        }
    }

    /** Checks everything that a reader sees. */
    void check(StateView seen) {
        var revision = seen.kv().revision();
        var everything = new Operation.Range(EVERYTHING, RangeOptions.asOf(revision));
        if (state.kv().compactedRevision() > revision) {
            return; // the member has not applied a compaction yet, so there is nothing to compare
            // with
        }
        var expected = state.kv().range(everything);
        var found = seen.kv().range(everything);
        if (!keys(found).equals(keys(expected))) {
            throw new InvariantViolation(
                    Invariant.EQUAL_STATE, "a reader sees %s at revision %d instead of %s", found, revision, expected);
        }
    }

    private static List<KeyValue> keys(KvResponse answer) {
        return answer instanceof KvResponse.Success(KvResult.Ranged(var found, var _, var _, var _))
                ? found
                : List.of();
    }

    /** Records that a request was rejected and must never be applied. */
    void rejected(long number) {
        refused.add(CommandGenerator.marker(number));
    }

    /** For readers; at the newest entry that any member has applied. */
    ReplicatedState state() {
        return state;
    }

    private void setMembers(Membership membership) {
        state.setMembers(membership.peers().stream()
                .map(peer -> new MemberRecords.RaftMember(peer.id(), peer.peerUrls(), peer.learner()))
                .toList());
    }

    private boolean isNew(RaftEntry entry) {
        if (entry.index() > sums.size()) {
            throw new InvariantViolation(Invariant.APPLY_IN_ORDER, "nobody has applied %d", sums.size());
        }
        return entry.index() == sums.size();
    }

    private void note(RaftEntry entry) {
        state.publish(entry.index());
        while (state.isCompacting()) {
            state.publish(entry.index());
        }
        sums.add(state.hash());
    }

    private void apply(RaftEntry entry) {
        try {
            var proposal = CommandCodec.decode(entry.data());
            if (!proposals.add(proposal.id())) {
                throw new InvariantViolation(Invariant.APPLY_IN_ORDER, "%s is in the log twice", proposal.id());
            }
            if (proposal.command() instanceof Command.Write(Operation.Put(var _, var value, var _, var _, var _, var _))
                    && refused.contains(value)) {
                throw new InvariantViolation(Invariant.APPLY_IN_ORDER, "%s was refused", value.utf8());
            }
            results.put(entry.index(), state.apply(proposal.command(), entry.term()));
        } catch (MalformedCommandException e) {
            throw new InvariantViolation(Invariant.APPLY_IN_ORDER, "entry %d: %s", entry.index(), e);
        }
    }
}
