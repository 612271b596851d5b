package turtlelab.labctl.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;

class BackgroundCpuLoadIT {
    @Test
    void itsProcessesWorkUntilItIsClosed() throws InterruptedException {
        var limit = Duration.ofSeconds(30);
        var busy = BackgroundCpuLoad.start(2);
        try (busy) {
            BooleanSupplier work = () -> busy.processes().stream()
                    .allMatch(it -> it.info().totalCpuDuration().orElseThrow().toMillis() > 30);
            assertThat(Deadline.in(limit, Clock.SYSTEM).await(Duration.ofMillis(10), work))
                    .isTrue();
        }
        assertThat(busy.processes())
                .hasSize(2)
                .allSatisfy(it -> assertThat(it.onExit()).succeedsWithin(limit));
    }
}
