package turtlelab.node.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.join.base.Clock;
import turtlelab.join.hardship.Hardship;
import turtlelab.join.hardship.LabSocket;
import turtlelab.join.hardship.Reception;
import turtlelab.join.motion.LabClock;
import turtlelab.join.motion.Pace;
import turtlelab.node.base.Time;

class LabSwitchTest {
    private static final Hardship A_DAY_AHEAD = new Hardship(false, false, 0, 86_400_000, 1);
    private static final LabSwitch.Onlooker BLIND = (_, _) -> Reception.NOT_UNDERSTOOD;
    @TempDir Path data;

    @Test
    void aNodeThatNoLabHasStartedHasNoSwitch() {
        var lab = new LabSwitch(Map.of());
        lab.listenIn(data, BLIND);
        assertThat(data).isEmptyDirectory();
        assertThat(lab.time()).isSameAs(Time.SYSTEM);
        assertThat(lab.disk()).isSameAs(Disk.PLAIN);
    }

    @Test
    void theSocketIsItsOwnersAloneAndTakesThePlaceOfALeftover() throws Exception {
        var socket = Files.createFile(new LabSocket(data).file());
        var lab = new LabSwitch(Map.of(LabSocket.VARIABLE, "on"));
        lab.listenIn(data, BLIND);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                .isEqualTo("rw-------");
        assertThat(LabSwitch.pass(data, A_DAY_AHEAD.line(), System.err)).isZero();
        assertThat(lab.time().now()).isAfter(Time.SYSTEM.now().plusSeconds(80_000));
    }

    @Test
    void theLabsClockStopsTheTimeOfTheClusterAndNotThatOfTheMachine() throws Exception {
        var file = data.resolve("clock");
        var time =
                new LabSwitch(Map.of(LabSocket.VARIABLE, "on", LabClock.VARIABLE, file.toString()))
                        .time();
        assertThat(time.isSlowed()).isFalse();
        LabClock.open(file, Clock.SYSTEM).set(Pace.HAND, Duration.ZERO);
        long cluster = time.ofCluster().nanos();
        long machine = time.nanos();
        assertThat(time.isSlowed()).isTrue();
        assertThat(time.ofCluster().nanos()).isEqualTo(cluster);
        assertThat(time.nanos()).isGreaterThan(machine);
    }

    @Test
    void aClockWithoutTheSwitchIsNotLookedAt() {
        var lab = new LabSwitch(Map.of(LabClock.VARIABLE, data.resolve("clock").toString()));
        assertThat(lab.time().ofCluster()).isSameAs(Time.SYSTEM);
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void theMonotonicClockDriftsAndNeverJumps() {
        var real = new AtomicLong(1000);
        var time =
                new SpoiltTime(
                        new Time() {
                            @Override
                            public long nanos() {
                                return real.get();
                            }

                            @Override
                            public Instant now() {
                                return Instant.EPOCH;
                            }
                        });
        time.set(A_DAY_AHEAD.and(new Hardship(false, false, 0, 0, 2)));
        real.addAndGet(100);
        assertThat(time.nanos()).isEqualTo(1200);
        time.set(Hardship.NONE);
        real.addAndGet(100);
        assertThat(time.nanos()).isEqualTo(1300);
        assertThat(time.now()).isEqualTo(Instant.EPOCH);
    }
}
