package turtlelab.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LullTest {
    private boolean ready;
    private Duration worked = Duration.ZERO;
    private final Lull lull = new Lull(() -> ready, () -> worked);

    @Test
    void aNodeThatWaitsForItsClusterHasNone() {
        assertThat(comesAfterWorking(0)).isFalse();
        assertThat(comesAfterWorking(0)).isFalse();
        ready = true;
        assertThat(comesAfterWorking(0)).as("it may be ready only since now").isFalse();
        ready = false;
        assertThat(comesAfterWorking(0)).isFalse();
    }

    @Test
    void aBusyNodeHasOneWhenItsWorkEnds() {
        ready = true;
        assertThat(comesAfterWorking(900)).isFalse();
        assertThat(comesAfterWorking(300)).isFalse();
        assertThat(comesAfterWorking(30)).isTrue();
    }

    private boolean comesAfterWorking(int millis) {
        worked = worked.plusMillis(millis);
        return lull.hasCome();
    }
}
