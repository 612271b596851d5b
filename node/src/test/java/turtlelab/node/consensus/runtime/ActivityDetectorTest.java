package turtlelab.node.consensus.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.engine.EngineEvent;

class ActivityDetectorTest {
    private static final MemberId PEER = new MemberId(2);
    private static final List<EngineEvent> HEARTBEAT =
            List.of(new EngineEvent.Arrived(new RaftMessage.Heartbeat(PEER, new MemberId(1), 3, 0, 0)));

    private final ActivityDetector detector = new ActivityDetector();

    @Test
    void anIdleClusterIsNotReportedEvenWithADeadPeerAndAnObserver() {
        for (int i = 0; i < 5; i++) {
            assertThat(detector.onTicks(10, false)).isFalse();
            assertThat(detector.onEvents(HEARTBEAT, 3, false)).isFalse();
        }
        assertThat(detector.onEvents(
                        List.of(new EngineEvent.Unreachable(PEER), new EngineEvent.Inspect(() -> {})), 3, false))
                .isFalse();
    }

    @Test
    void otherWorkIsReportedAndSoIsAHeartbeatOfAnotherTermOrInSlowMotion() {
        assertThat(detector.onEvents(List.of(new EngineEvent.Persisted(1)), 3, false))
                .isTrue();
        assertThat(detector.onEvents(HEARTBEAT, 4, false)).isTrue();
        assertThat(detector.onEvents(HEARTBEAT, 3, true)).isTrue();
    }

    @Test
    void onlyAFollowerMissesAHeartbeat() {
        assertThat(detector.onTicks(15, true)).isFalse();
        assertThat(detector.onTicks(15, false)).isTrue();
    }
}
