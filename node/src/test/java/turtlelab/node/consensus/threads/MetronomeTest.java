package turtlelab.node.consensus.threads;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Time;

final class MetronomeTest {
    private static final Duration TICK = ofMillis(10);

    private final HandClock time = new HandClock();
    private final Metronome metronome = new Metronome(time, TICK);

    @BeforeEach
    void theFirstTickIsAtTheStart() {
        metronome.start();
        assertThat(metronome.due()).isOne();
    }

    @Test
    void aRestEndsWithTheTickThatHasADuty() {
        time.pass(ofMillis(3));
        assertThat(rest(1)).isEqualTo(ofMillis(7));
        assertThat(rest(10)).isEqualTo(ofMillis(97));
        time.pass(ofMillis(97));
        assertThat(metronome.due()).isEqualTo(10);
        assertThat(metronome.due()).isZero();
    }

    @Test
    void whoIsWokenEarlyGetsTheTicksSoFar() {
        rest(15);
        time.pass(ofMillis(42));
        assertThat(metronome.due()).isEqualTo(4);
        assertThat(metronome.toNextTick()).isEqualTo(ofMillis(8));
    }

    @Test
    void restsOfAnyLengthLoseNoTick() {
        var chance = new SplittableRandom(18);
        long ticks = 0;
        for (int i = 0; i < 1000; i++) {
            var rest = rest(chance.nextInt(1, 200));
            time.pass(rest.plusMillis(chance.nextLong(-rest.toMillis(), 90)));
            ticks += metronome.due();
        }
        assertThat(ticks).isEqualTo(time.nanos() / TICK.toNanos());
    }

    @Test
    void aPausedFollowerDoesNotFindItsElectionTimeoutOver() {
        assertThat(rest(150)).isEqualTo(ofMillis(150));
        time.pass(Duration.ofMinutes(1));
        assertThat(metronome.due()).isEqualTo(24);
        assertThat(metronome.toNextTick()).isEqualTo(TICK);
        time.pass(Duration.ofMinutes(1));
        assertThat(metronome.due()).isEqualTo(Metronome.MOST_LATE);
    }

    @Test
    void slowTimeIsLookedAtAfterEachTickOfTheMachine() {
        time.slowed = true;
        assertThat(rest(15)).isEqualTo(TICK);
    }

    private Duration rest(int ticks) {
        return Duration.ofNanos(metronome.rest(ticks));
    }

    private static final class HandClock implements Time {
        private long nanos;
        private boolean slowed;

        void pass(Duration time) {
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
