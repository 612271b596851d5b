package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeDaemonTest {

    @ParameterizedTest
    @CsvSource({"100, 2", "1000, 2", "3000, 6", "5000, 9", "50000, 9"})
    void aSlowMachineGetsLongerToShutDown(long electionMillis, long seconds) {
        assertThat(NodeDaemon.shutdownTimeout(Duration.ofMillis(electionMillis)))
                .hasSeconds(seconds);
    }
}
