package turtlelab.node.consensus.runtime;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.TimeSource;

final class RaftTickerTest {
    private static final Duration TICK = ofMillis(10);

    private final ManualClock time = new ManualClock();
    private final RaftTicker ticker = new RaftTicker(time, TICK);

    @BeforeEach
    void theFirstTickIsAtTheStart() {
        ticker.start();
        assertThat(ticker.due()).isOne();
    }

    @Test
    void aSleepEndsAtTheFirstTickWithWork() {
        time.advance(ofMillis(3));
        assertThat(sleepTime(1)).isEqualTo(ofMillis(7));
        assertThat(sleepTime(10)).isEqualTo(ofMillis(97));
        time.advance(ofMillis(97));
        assertThat(ticker.due()).isEqualTo(10);
        assertThat(ticker.due()).isZero();
    }

    @Test
    void anEarlyWakeupGetsTheTicksSoFar() {
        sleepTime(15);
        time.advance(ofMillis(42));
        assertThat(ticker.due()).isEqualTo(4);
        assertThat(ticker.toNextTick()).isEqualTo(ofMillis(8));
    }

    @Test
    void sleepsOfAnyLengthLoseNoTick() {
        var random = new SplittableRandom(18);
        long ticks = 0;
        for (int i = 0; i < 1000; i++) {
            var sleepTime = sleepTime(random.nextInt(1, 200));
            time.advance(sleepTime.plusMillis(random.nextLong(-sleepTime.toMillis(), 90)));
            ticks += ticker.due();
        }
        assertThat(ticks).isEqualTo(time.nanos() / TICK.toNanos());
    }

    @Test
    void aPausedFollowerDoesNotFindItsElectionTimeoutOver() {
        assertThat(sleepTime(150)).isEqualTo(ofMillis(150));
        time.advance(Duration.ofMinutes(1));
        assertThat(ticker.due()).isEqualTo(24);
        assertThat(ticker.toNextTick()).isEqualTo(TICK);
        time.advance(Duration.ofMinutes(1));
        assertThat(ticker.due()).isEqualTo(RaftTicker.MAX_LATE_TICKS);
    }

    @Test
    void slowMotionSleepsUntilWorkCouldBeDueAndAtLeastForATick() {
        time.slowed = true;
        time.advance(ofMillis(9));

        assertThat(sleepTime(15)).isEqualTo(ofMillis(141));
        assertThat(sleepTime(1)).isEqualTo(TICK);
    }

    private Duration sleepTime(int ticks) {
        return Duration.ofNanos(ticker.sleepNanos(ticks));
    }

    private static final class ManualClock implements TimeSource {
        private long nanos;
        private boolean slowed;

        void advance(Duration time) {
            nanos += time.toNanos();
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos);
        }

        @Override
        public boolean isSlowed() {
            return slowed;
        }
    }
}
