package turtlelab.labctl.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;

class BackgroundCpuLoadIT {
    @Test
    void itsProcessesWorkUntilItIsClosed() throws InterruptedException {
        var limit = TestTimeouts.ofSeconds(30);
        var busy = BackgroundCpuLoad.start(2);
        try (busy) {
            for (var process : busy.processes()) {
                eventually(
                        "the process has used the CPU",
                        () -> process.info().totalCpuDuration().orElseThrow(),
                        it -> it.toMillis() > 30);
            }
        }
        assertThat(busy.processes())
                .hasSize(2)
                .allSatisfy(it -> assertThat(it.onExit()).succeedsWithin(limit));
    }
}
