package turtlelab.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.node.base.CapturedLog;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.ManualNodeTime;

class ClockDriftProberTest {
    @ParameterizedTest
    @CsvSource({"1000, 0, 0", "1001, 0, 1", "-1001, 0, 1", "0, 6000, 0", "1500, 200, 1"})
    void aDriftAboveOneSecondIsLoggedButNoSlowResponse(int offsetMillis, int delayMillis, int warnings) {
        var time = new ManualNodeTime();
        Supplier<Optional<Instant>> peerClock = () -> {
            time.advance(Duration.ofMillis(delayMillis));
            return Optional.of(time.now().plusMillis(offsetMillis));
        };
        try (var log = new CapturedLog()) {
            ClockDriftProber.probe(new MemberId(0xab), peerClock, time);

            assertThat(log.linesWith("prober found high clock drift: remote-peer-id=ab "))
                    .hasSize(warnings);
        }
    }
}
