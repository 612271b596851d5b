package turtlelab.node.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;

class LeaderTrackerTest {
    private static final MemberId SELF = new MemberId(1);
    private static final RoleChange FOLLOWS = new RoleChange(RaftRole.FOLLOWER, 2, MemberId.NONE);
    private static final RoleChange LEADS = new RoleChange(RaftRole.LEADER, 2, SELF);

    private final LeaderTracker leaderTracker = new LeaderTracker(TimeSource.SYSTEM);
    private final List<RoleChange> heard = new ArrayList<>();

    @Test
    void aNewListenerGetsTheCurrentRole() {
        leaderTracker.changed(FOLLOWS);
        leaderTracker.listen(heard::add);
        leaderTracker.changed(LEADS);
        assertThat(heard).containsExactly(FOLLOWS, LEADS);
    }

    @Test
    void aChangeDuringRegistrationIsDeliveredLast() throws Exception {
        leaderTracker.changed(FOLLOWS);
        var engine = Thread.ofPlatform().daemon().unstarted(() -> leaderTracker.changed(LEADS));
        leaderTracker.listen(change -> {
            if (change.equals(FOLLOWS)) {
                engine.start();
                eventually("the change is told or waits", () -> isDoneOrWaits(engine));
            }
            heard.add(change);
        });
        assertThat(engine.join(TestTimeouts.ofSeconds(10))).isTrue();
        assertThat(heard).containsExactly(FOLLOWS, LEADS);
    }

    private static boolean isDoneOrWaits(Thread thread) {
        return thread.getState() == Thread.State.TERMINATED || thread.getState() == Thread.State.BLOCKED;
    }
}
