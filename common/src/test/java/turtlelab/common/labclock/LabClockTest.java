package turtlelab.common.labclock;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.common.base.RecordingClock;

class LabClockTest {
    private final RecordingClock machine = new RecordingClock();
    private Path file;
    private LabClock warden;
    private LabClock node;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        file = folder.resolve("clock");
        warden = LabClock.open(file, machine);
        node = LabClock.open(file, machine);
    }

    private long labMillisIn(Duration hostTime) {
        long before = node.nanos();
        machine.pause(hostTime);
        return Duration.ofNanos(node.nanos() - before).toMillis();
    }

    @Test
    void timeRunsAtEachSpeedAndNeverJumpsBetweenThem() {
        assertThat(labMillisIn(Duration.ofSeconds(1))).isEqualTo(1000);
        for (var clockSpeed : List.of(ClockSpeed.TENTH, ClockSpeed.HAND, ClockSpeed.HUNDREDTH, ClockSpeed.FULL)) {
            long before = node.nanos();
            warden.set(clockSpeed, Duration.ZERO);
            assertThat(node.nanos()).isEqualTo(before);
            assertThat(node.speed()).isEqualTo(clockSpeed).isEqualTo(LabClock.speedIn(file, machine));
            assertThat(labMillisIn(Duration.ofSeconds(1))).isEqualTo(Math.round(1000 * clockSpeed.rate()));
        }
    }

    @Test
    void aNodeThatWasPausedOrStartsLaterHasTheTimeOfTheOthers() throws IOException {
        for (var clockSpeed : List.of(ClockSpeed.TENTH, ClockSpeed.FULL, ClockSpeed.HUNDREDTH, ClockSpeed.HAND)) {
            warden.set(clockSpeed, Duration.ZERO);
            machine.pause(Duration.ofSeconds(1));
        }
        assertThat(node.nanos())
                .isEqualTo(Duration.ofMillis(1110).toNanos())
                .isEqualTo(LabClock.open(file, machine).nanos());
    }

    @Test
    void aFastForwardEndsByItself() {
        warden.set(ClockSpeed.HAND, Duration.ofMillis(70));
        assertThat(node.isFastForwarding()).isTrue();
        assertThat(labMillisIn(Duration.ofSeconds(5))).isEqualTo(70);
        assertThat(node.isFastForwarding()).isFalse();
    }

    @Test
    void aClockPausedForTenMinutesResumes() {
        warden.set(ClockSpeed.HAND, Duration.ZERO);
        assertThat(labMillisIn(Duration.ofMinutes(10).minusSeconds(1))).isZero();
        assertThat(node.speed()).isEqualTo(ClockSpeed.HAND);
        assertThat(labMillisIn(Duration.ofSeconds(3))).isEqualTo(2000);
        assertThat(node.speed()).isEqualTo(ClockSpeed.FULL).isEqualTo(LabClock.speedIn(file, machine));
    }

    @Test
    void withoutAFileTimeRunsAtFullSpeed() {
        assertThat(LabClock.speedIn(file.resolveSibling("none"), machine)).isEqualTo(ClockSpeed.FULL);
    }

    @Test
    void timeIsMonotonicIfTheWriterStallsAfterReadingTheClock() throws IOException {
        var readings = new ArrayList<Long>();
        var heldUp = new Clock() {
            @Override
            public long nanos() {
                long then = machine.nanos();
                machine.pause(Duration.ofSeconds(5));
                readings.add(node.nanos());
                return then;
            }

            @Override
            public void pause(Duration length) {
                machine.pause(length);
            }
        };
        LabClock.open(file, heldUp).set(ClockSpeed.HAND, Duration.ZERO);
        readings.add(node.nanos());
        readings.add(warden.nanos());
        assertThat(readings).hasSizeGreaterThan(2).isSorted();
    }

    @Test
    void timeIsMonotonicUnderConstantSpeedChanges() throws IOException {
        var setter = LabClock.open(file, Clock.SYSTEM);
        var reader = LabClock.open(file, Clock.SYSTEM);
        var changes = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 100_000; i++) {
                setter.set(i % 2 == 0 ? ClockSpeed.HAND : ClockSpeed.FULL, Duration.ZERO);
            }
        });
        long worst = 0;
        for (long before = reader.nanos(); !changes.isDone(); ) {
            long now = reader.nanos();
            worst = Math.min(worst, now - before);
            before = now;
        }
        assertThat(changes).isCompleted();
        assertThat(worst).isZero();
    }

    @Test
    void aPauseWithoutALimitOutlastsABreakAndEverySpeedChange() {
        warden.removePauseLimit();
        warden.set(ClockSpeed.TENTH, Duration.ZERO);
        warden.set(ClockSpeed.HAND, Duration.ZERO);

        assertThat(labMillisIn(Duration.ofDays(2))).isZero();
        assertThat(node.speed()).isEqualTo(ClockSpeed.HAND).isEqualTo(LabClock.speedIn(file, machine));
        warden.set(ClockSpeed.FULL, Duration.ZERO);
        assertThat(labMillisIn(Duration.ofSeconds(1))).isEqualTo(1000);
    }
}
