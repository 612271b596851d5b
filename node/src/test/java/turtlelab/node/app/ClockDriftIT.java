package turtlelab.node.app;

import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.base.CapturedLog;
import turtlelab.node.base.TimeSource;

@StartsCluster
@Tag(LongTags.EXTENDED)
class ClockDriftIT {
    private static final TimeSource AHEAD = new TimeSource() {
        @Override
        public long nanos() {
            return SYSTEM.nanos();
        }

        @Override
        public Instant now() {
            return SYSTEM.now().plusSeconds(30);
        }
    };

    @Test
    void aMemberWarnsOfAPeerWithAnotherTime(@TempDir Path folder) throws Exception {
        var network = TestNetwork.allocate();
        try (var log = new CapturedLog();
                var first = new TestNode(folder, network, 1).withTime(AHEAD);
                var second = new TestNode(folder, network, 2)) {
            var cluster = first.entry() + "," + second.entry();
            first.start(cluster);
            second.start(cluster);

            eventually(
                    "the drift is logged", () -> log.linesWith("prober found high clock drift"), it -> !it.isEmpty());
        }
    }
}
