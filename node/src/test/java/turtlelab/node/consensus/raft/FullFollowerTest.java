package turtlelab.node.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;

/** A follower that applies slowly holds a bounded part of the log in memory. */
class FullFollowerTest {
    private static final MemberId LEADER = new MemberId(1);
    private static final MemberId SELF = new MemberId(2);
    private static final RaftLimits SMALL = new RaftLimits(1000, 10, 1000, 1000, 1000, 1000, 1000, 10);

    private final Raft follower = new Raft(
            RaftConfig.defaults(SELF).withLimits(SMALL),
            RaftRules.STRICT,
            new SplittableRandom(1),
            RaftInitialState.NOTHING);

    @Test
    void entriesWaitUntilSomeAreApplied() {
        for (int i = 1; i <= 50; i++) {
            append();
        }
        long most = follower.log().lastIndex();
        assertThat(most).isBetween(10L, 40L);
        assertThat(follower.log().bytes()).isLessThan(SMALL.heldBytes() + 200);

        follower.step(new RaftInput.Applied(most, Membership.EMPTY));
        follower.ready();
        append();
        assertThat(follower.log().lastIndex()).isEqualTo(most + 1);
    }

    /** The next entry that the follower lacks, committed already. */
    private void append() {
        var last = follower.log().last();
        var entry = new RaftEntry(last.index() + 1, 1, EntryKind.COMMAND, Bytes.utf8("x".repeat(50)));
        follower.step(new RaftInput.Received(
                new RaftMessage.AppendEntries(LEADER, SELF, 1, last, List.of(entry), entry.index())));
        for (var task : follower.ready().disk()) {
            follower.step(new RaftInput.Persisted(task.number()));
        }
    }
}
