package turtlelab.labctl.motion;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import turtlelab.join.base.HandClock;

@Timeout(30)
class TempoTest {
    private static final Duration LOOK = Duration.ofMillis(100);

    private final HandClock time = new HandClock();
    private final Tempo tempo = new Tempo(time);

    @Test
    void withoutAFloodAPauseIsAsLongAsItIsAskedFor() throws InterruptedException {
        time.pause(Duration.ofMinutes(1));
        tempo.pause(LOOK);
        assertThat(time.pauses).endsWith(LOOK);
    }

    @Test
    void aFloodMakesPausesThirtyTimesAsLongButNotBeyondMeasure() {
        flood();
        assertThat(tempo.extension(LOOK)).hasMillis(2900);
        assertThat(tempo.extension(Duration.ofSeconds(3))).hasSeconds(5);
    }

    @Test
    void oneNodeThatIsNotFloodedKeepsAllAlertUntilItIsAgain() {
        flood();
        tempo.rests("turtle2");
        time.pause(Duration.ofMinutes(1));
        assertThat(tempo.isFlood()).isFalse();
        tempo.floods("turtle2");
        assertThat(tempo.isFlood()).isTrue();
    }

    @Test
    void aNodeThatEndsKeepsAllAlertForTwoSeconds() {
        flood();
        tempo.rests("turtle2");
        tempo.loses("turtle2");
        time.pause(Duration.ofMillis(1900));
        assertThat(tempo.extension(LOOK)).isZero();
        time.pause(LOOK);
        assertThat(tempo.extension(LOOK)).isPositive();
    }

    @Test
    void aChangeOfTheLabKeepsAllAlertThoughTheFloodGoesOn() {
        flood();
        tempo.stir();
        assertThat(tempo.isAlert()).isTrue();
        assertThat(tempo.isFlood()).isFalse();
        time.pause(Duration.ofSeconds(2));
        assertThat(tempo.isFlood()).isTrue();
    }

    @Test
    void aDisturbanceEndsAPauseThatHasBegun() throws Exception {
        flood();
        var pause = new FutureTask<>(this::pauseForAnHour);
        var thread = Thread.ofPlatform().daemon().start(pause);
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        tempo.rests("turtle1");
        assertThat(pause.get()).isTrue();
    }

    private boolean pauseForAnHour() throws InterruptedException {
        tempo.pause(Duration.ofHours(1));
        return true;
    }

    private void flood() {
        tempo.floods("turtle1");
        tempo.floods("turtle2");
        time.pause(Duration.ofMinutes(1));
    }
}
