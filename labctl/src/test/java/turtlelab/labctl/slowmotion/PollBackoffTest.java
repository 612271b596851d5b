package turtlelab.labctl.slowmotion;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollBackoffTest {
    @ParameterizedTest
    @CsvSource({"0, 50", "5, 50", "12, 120", "60000, 400"})
    void pollsTakeATenthOfTheTimeWithinTheBounds(long poll, long pause) {
        assertThat(new PollBackoff(ofMillis(50), ofMillis(400)).after(ofMillis(poll)))
                .isEqualTo(ofMillis(pause));
    }
}
