package turtlelab.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.state.Command;

/** A keepalive that arrives in time at a leader that is slow to confirm it. */
class DelayedKeepAliveTest {
    @Test
    void theLeaseDoesNotExpireWhileTheKeepaliveWaits() {
        var replica = new FakeReplica();
        var time = new ManualNodeTime();
        var desk = new PrimaryLessor(replica, time);
        desk.roleChanged(new RoleChange(RaftRole.LEADER, replica.status().term(), FakeReplica.SELF));
        replica.execute(new Command.GrantLease(7, 10)).join();
        desk.tick();
        replica.holdReads();

        time.advance(Duration.ofSeconds(9));
        assertThat(desk.keepAlive(List.of(7L))).isNotDone();
        time.advance(Duration.ofSeconds(2));
        desk.tick();

        assertThat(desk.expired()).isZero();
    }
}
