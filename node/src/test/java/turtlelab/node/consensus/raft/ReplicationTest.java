package turtlelab.node.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.raft.tracker.Progress;

final class ReplicationTest {
    private static final MemberId LEADER = new MemberId(1);
    private static final MemberId FOLLOWER = new MemberId(2);
    private static final RaftLimits SMALL = new RaftLimits(1, 2, 1000, 1000, 1000, 1, 1000, 1);

    private final Membership membership = membership();
    private final RaftState state = state();
    private final Replication replication = new Replication(state);

    /**
     * All in-flight appends were lost and the log was truncated past them. Without a new probe, the
     * follower would never be sent anything again.
     */
    @Test
    void aFollowerWhoseLostAppendsWereTruncatedGetsASnapshot() {
        append(1);
        replication.flush();
        follower().accepted(1, 0);
        append(10);
        replication.flush();
        assertThat(follower().maySend()).isFalse();

        state.commitTo(10);
        state.applied(10, membership);
        state.trim(false);
        assertThat(state.log.term(follower().next() - 1)).isNegative();

        replication.tick();
        replication.tick();
        replication.flush();
        var ready = state.out.take(List.of(), List.of(), null);
        assertThat(ready.snapshotsWanted()).containsExactly(FOLLOWER);
    }

    private Progress follower() {
        var progress = replication.of(FOLLOWER);
        progress.markActive();
        return progress;
    }

    private void append(long upTo) {
        while (state.log.lastIndex() < upTo) {
            var index = state.log.lastIndex() + 1;
            state.append(new RaftEntry(index, 1, EntryKind.COMMAND, Bytes.utf8("x")));
        }
    }

    private RaftState state() {
        var config = new RaftConfig(LEADER, 10, 1, true, true, SMALL);
        var applied = new AppliedState(LogPosition.ORIGIN, membership);
        var hardState = new HardState(1, LEADER, 0);
        var start = new RaftInitialState(hardState, LogPosition.ORIGIN, List.of(), applied);
        return new RaftState(config, RaftRules.STRICT, new SplittableRandom(1), start);
    }

    private static Membership membership() {
        var members = new TreeMap<MemberId, Peer>();
        for (var id : List.of(LEADER, FOLLOWER)) {
            members.put(id, new Peer(id, List.of("http://" + id + ":2380"), false));
        }
        return new Membership(members, Set.of());
    }
}
