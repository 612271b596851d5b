package turtlelab.labctl.warden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.local.PidFile;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Thorough;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.Kill;
import turtlelab.labctl.fault.kind.Wish;
import turtlelab.labctl.render.Progress;

/**
 * Tests the real effect of each link fault on traffic. Times are checked against lower bounds only, which a busy machine cannot violate.
 */
class LinkFaultsTest {

    @Nested
    class AmongProcesses extends Effects {
        AmongProcesses() {
            super("local");
        }
    }

    /**
 * Here the firewall implements cuts and packet loss, if nft is installed.
 */
    @Nested
    class AmongNamespaces extends Effects {
        AmongNamespaces() {
            super("netns");
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Effects {
        private final String driver;
        private ProbedLab lab;
        private Faults faults;
        private ProbedLab.Wire there;
        private ProbedLab.Wire back;

        Effects(String driver) {
            this.driver = driver;
        }

        @BeforeAll
        void raise(@TempDir Path folder) throws Exception {
            if (!driver.equals("local")) Thorough.only("the same on another driver");
            var lacking = Drivers.lacking(driver, System.getenv());
            assumeTrue(lacking.isEmpty(), () -> "skipped: " + lacking.orElse(""));
            lab = new ProbedLab(driver, folder);
            faults = new Faults(lab.live, Progress.silent());
            lab.raise();
        }

        @BeforeEach
        void connect() throws Exception {
            faults.healOwn();
            there = lab.wire(1, 2);
            back = lab.wire(2, 1);
        }

        @AfterAll
        void takeDown() throws Exception {
            if (lab != null) {
                lab.close();
                assertThat(lab.live.folder().path()).doesNotExist();
            }
        }

        private void strike(String fault) throws InterruptedException {
            faults.add(Wish.parse(fault), true);
        }

        private static boolean isHeld(ProbedLab.Wire wire) throws Exception {
            return !ProbedLab.happensWithin(Duration.ofMillis(300), wire.send(1));
        }

        @Test
        void aPartitionHoldsBothDirectionsAndNoOtherLink() throws Exception {
            strike("partition turtle1 | turtle2");
            assertThat(isHeld(there) && isHeld(back)).isTrue();
            lab.wire(3, 2).timeFor(1);
        }

        @Test
        void aOneWayCutLetsAnyAmountThroughTheOtherWay() throws Exception {
            strike("isolate turtle2 --one-way in");
            assertThat(isHeld(there)).isTrue();
            back.timeFor(3 << 20);
        }

        @Test
        void aDelayIsOfOneDirectionAndEndsWithItsHealing() throws Exception {
            strike("delay turtle1 1m --one-way out");
            var arrived = there.send(1);
            back.timeFor(1);
            assertThat(ProbedLab.happensWithin(Duration.ofMillis(300), arrived)).isFalse();
            faults.healOwn();
            ProbedLab.await(arrived);
        }

        @Test
        void delaysAddUp() throws Exception {
            strike("delay turtle1 200ms");
            strike("delay turtle2 200ms --jitter 50ms");
            assertThat(there.timeFor(1)).isGreaterThan(Duration.ofMillis(350));
        }

        @Test
        void jitterKeepsTheOrderOfBytes() throws Exception {
            strike("delay all 5ms --jitter 5ms");
            var bytes = new byte[3 << 20];
            new SplittableRandom(1).nextBytes(bytes);
            there.start().getOutputStream().write(bytes);
            ProbedLab.await(() -> there.end().toFile().length() == bytes.length);
            assertThat(Arrays.mismatch(Files.readAllBytes(there.end()), bytes)).isEqualTo(-1);
        }

        @Test
        void aNarrowLinkTakesItsTime() throws Exception {
            strike("bandwidth turtle1 10k --one-way out");
            assertThat(there.timeFor(5 << 10)).isGreaterThan(Duration.ofMillis(490));
            back.timeFor(1 << 20);
        }

        @Test
        void whatIsLostComesLate() throws Exception {
            strike("loss turtle1 20% --one-way out");
            int sent = 0;
            while (sent < 200 && there.timeFor(1).toMillis() < 200) {
                sent++;
            }
            assertThat(sent).isLessThan(200);
        }

        @Test
        void connectionsAreResetAgainAndAgain() throws Exception {
            strike("reset turtle1 --every 2s");
            for (var wire : List.of(there, lab.wire(1, 2))) {
                assertThatThrownBy(
                                () -> {
                                    for (int i = 0; i < 1000; i++) {
                                        wire.send(1);
                                        Clock.SYSTEM.pause(Duration.ofMillis(20));
                                    }
                                })
                        .isInstanceOf(IOException.class);
            }
        }

        @Test
        void aFlappingLinkComesBack() throws Exception {
            strike("flap turtle1 --every 2s");
            assertThat(isHeld(there)).isTrue();
            lab.wire(1, 2).timeFor(1);
        }

        @Test
        void clientsAreHitOnlyWhenItIsSaid() throws Exception {
            strike("isolate turtle1 --one-way in");
            there.timeFor(1);
            strike("isolate turtle1 --one-way in --clients");
            assertThat(isHeld(there)).isTrue();
        }

        @Test
        void aFaultEndsByItself() throws Exception {
            strike("pause turtle2 --for 1s");
            there.timeFor(1);
            ProbedLab.await(() -> new Book(lab.live.lodge()).read().faults().isEmpty());
        }

        @Test
        void theRelayOfADeadNodeRefuses() throws Exception {
            var node = lab.live.lab().node("turtle3");
            new Kill(lab.live, node).strike();
            ProbedLab.await(() -> !lab.listens(3));
            lab.live.launch(node);
            ProbedLab.await(() -> lab.listens(3));
        }

        @Test
        void healingPutsRightWhatAKilledWardenHasLeft() throws Exception {
            strike("isolate turtle1");
            var lodge = lab.live.lodge();
            new PidFile(lodge.path().resolve("pid"))
                    .process()
                    .flatMap(it -> ProcessHandle.of(it.pid()))
                    .orElseThrow()
                    .destroyForcibly();
            ProbedLab.await(lodge::isDeserted);
            faults.healOwn();
            lab.wire(1, 2).timeFor(1);
        }
    }
}
