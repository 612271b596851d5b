package turtlelab.node.labcontrol;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Clock;
import turtlelab.common.labcontrol.NodeFaults;

class FaultyDiskTest {
    @Test
    void healingReleasesASyncThatIsBeingDelayed() throws Exception {
        var disk = new FaultyDisk(Clock.SYSTEM);
        disk.set(new NodeFaults(false, false, 86_400_000, 0, 1));
        var sync = new FutureTask<>(() -> {
            disk.sync("file", () -> {});
            return true;
        });
        var thread = Thread.ofPlatform().daemon().name("sync").start(sync);
        eventually("the sync is delayed", thread::getState, it -> it == Thread.State.TIMED_WAITING);

        disk.set(NodeFaults.NONE);

        eventually("the sync has ended", sync::isDone);
        assertThat(sync.get()).isTrue();
    }
}
