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
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.StateMachine.AppliedChange;
import turtlelab.node.replica.wire.CommandCodec;
import turtlelab.node.replica.wire.MalformedCommand;
import turtlelab.node.replica.wire.ProposalId;
import turtlelab.node.sim.check.Violation;
import turtlelab.node.sim.check.Violation.Promise;
import turtlelab.node.state.Command;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.state.Result;
import turtlelab.node.state.State;
import turtlelab.node.state.StateView;
import turtlelab.node.state.kv.KeyRange;
import turtlelab.node.state.kv.KeyValue;
import turtlelab.node.state.kv.KvAnswer;
import turtlelab.node.state.kv.KvResult;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.kv.RangeOptions;
import turtlelab.node.storage.Mark;
import turtlelab.node.storage.Storage;

/**
 * The state that every member must match. It is in memory, applies each entry when the first member does, never restarts, and records its hash at every index.
 */
final class Truth {
    private static final KeyRange EVERYTHING =
            new KeyRange(Bytes.wrap(new byte[1]), Bytes.wrap(new byte[1]));

    private final State state;
    private final List<Integer> sums = new ArrayList<>();
    private final Map<Long, Result> results = new HashMap<>();
    private final NavigableMap<Long, Membership> memberships = new TreeMap<>();
    private final Set<ProposalId> proposals = new HashSet<>();
    private final Set<Bytes> refused = new HashSet<>();

    Truth(State state) {
        this.state = state;
        sums.add(State.open(Storage.inMemory()).hash()); // a new member starts empty
        memberships.put(0L, Membership.EMPTY);
    }

    /**
 * For a cluster that starts empty.
 */
    static Truth ofNothing() {
        return new Truth(State.open(Storage.inMemory()));
    }

    /**
 * For a cluster restored from a snapshot; it starts after the bootstrap entries.
 */
    static Truth of(Inheritance inheritance) {
        var storage = Storage.inMemory();
        inheritance.into(storage, Mark.ORIGIN);
        return new Truth(State.open(storage));
    }

    /**
 * Starts after the bootstrap entries of the restored initial members.
 */
    void begin(Membership founders) {
        if (sums.size() == 1) {
            membersAre(founders);
            for (int index = 1; index <= founders.members().size(); index++) {
                state.publish(index);
                sums.add(state.hash());
            }
            memberships.put((long) founders.members().size(), founders);
        }
    }

    Membership membershipAt(long index) {
        return memberships.floorEntry(index).getValue();
    }

    /**
 * Called when any member applies a command or an empty entry.
 */
    void applied(Entry entry) {
        if (isNew(entry)) {
            if (entry.kind() == EntryKind.COMMAND) {
                apply(entry);
            }
            note(entry);
        }
    }

    void changed(Entry entry, AppliedChange change, Membership after) {
        if (isNew(entry)) {
            if (change.refusal().isEmpty()) {
                membersAre(after);
                state.countMembershipChange(
                        change.change() instanceof MembershipChange.Remove ? 2 : 1);
                memberships.put(entry.index(), after);
            }
            note(entry);
        }
    }

    /**
 * Checks a member's state hash.
 */
    void check(MemberId member, long index, int sum) {
        if (sums.get((int) index) != sum) {
            throw new Violation(
                    Promise.EQUAL_STATE, "%s has other data than the log at %d", member, index);
        }
    }

    /**
 * Checks the result that a client received for the entry at an index.
 */
    void check(long index, Result told) {
        if (!told.equals(results.get(index))) {
            throw new Violation(
                    Promise.EQUAL_STATE,
                    "a client was told %s for entry %d, which came to %s",
                    told,
                    index,
                    results.get(index));
        }
    }

    /**
 * Checks everything that a reader sees.
 */
    void check(StateView seen) {
        var revision = seen.kv().revision();
        var everything = new Operation.Range(EVERYTHING, RangeOptions.asOf(revision));
        if (state.kv().compactedRevision() > revision) {
            return; // the member has not applied a compaction yet, so there is nothing to compare with
        }
        var expected = state.kv().range(everything);
        var found = seen.kv().range(everything);
        if (!keys(found).equals(keys(expected))) {
            throw new Violation(
                    Promise.EQUAL_STATE,
                    "a reader sees %s at revision %d instead of %s",
                    found,
                    revision,
                    expected);
        }
    }

    private static List<KeyValue> keys(KvAnswer answer) {
        return answer instanceof KvAnswer.Answered(KvResult.Ranged(var found, _, _, _))
                ? found
                : List.of();
    }

    /**
 * Records that a request was rejected and must never be applied.
 */
    void never(long number) {
        refused.add(Requests.known(number));
    }

    /**
 * For readers; at the newest entry that any member has applied.
 */
    State state() {
        return state;
    }

    private void membersAre(Membership membership) {
        state.membersAre(
                membership.peers().stream()
                        .map(
                                peer ->
                                        new MemberRecords.Place(
                                                peer.id(), peer.peerUrls(), peer.learner()))
                        .toList());
    }

    private boolean isNew(Entry entry) {
        if (entry.index() > sums.size()) {
            throw new Violation(Promise.APPLY_IN_ORDER, "nobody has applied %d", sums.size());
        }
        return entry.index() == sums.size();
    }

    private void note(Entry entry) {
        state.publish(entry.index());
        while (state.isCompacting()) {
            state.publish(entry.index());
        }
        sums.add(state.hash());
    }

    private void apply(Entry entry) {
        try {
            var proposal = CommandCodec.decode(entry.data());
            if (!proposals.add(proposal.id())) {
                throw new Violation(
                        Promise.APPLY_IN_ORDER, "%s is in the log twice", proposal.id());
            }
            if (proposal.command() instanceof Command.Write(Operation.Put(_, var value, _, _, _, _))
                    && refused.contains(value)) {
                throw new Violation(Promise.APPLY_IN_ORDER, "%s was refused", value.utf8());
            }
            results.put(entry.index(), state.apply(proposal.command(), entry.term()));
        } catch (MalformedCommand e) {
            throw new Violation(Promise.APPLY_IN_ORDER, "entry %d: %s", entry.index(), e);
        }
    }
}
