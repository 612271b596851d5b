package turtlelab.labctl.fault.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static turtlelab.common.fixture.Eventually.eventually;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.local.PidFile;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.action.KillFault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.render.ProgressReporter;

/**
 * Tests the real effect of each link fault on traffic. Times are checked against lower bounds only,
 * which a busy machine cannot violate.
 */
@StartsCluster
class LinkFaultsIT {

    @Nested
    class WithProcesses extends Effects {
        WithProcesses() {
            super("local");
        }
    }

    /** Here the firewall implements cuts and packet loss, if nft is installed. */
    @Nested
    @Tag(LongTags.EXTENDED)
    @UsesFixedAddresses
    class WithNamespaces extends Effects {
        WithNamespaces() {
            super("netns");
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Effects {
        private final String driver;
        private ProbedLab lab;
        private FaultInjector faultInjector;
        private ProbedLab.Connection there;
        private ProbedLab.Connection back;

        Effects(String driver) {
            this.driver = driver;
        }

        @BeforeAll
        void createLab(@TempDir Path folder) throws Exception {
            var lacking = Drivers.unmetRequirement(driver, System.getenv());
            assumeTrue(lacking.isEmpty(), () -> "skipped: " + lacking.orElse(""));
            lab = new ProbedLab(driver, folder);
            faultInjector = new FaultInjector(lab.live, ProgressReporter.silent());
            lab.create();
        }

        @BeforeEach
        void connect() throws Exception {
            faultInjector.healOwn();
            there = lab.connect(1, 2);
            back = lab.connect(2, 1);
        }

        @AfterAll
        void destroyLab() throws Exception {
            if (lab != null) {
                lab.close();
                assertThat(lab.live.folder().path()).doesNotExist();
            }
        }

        private void inject(String fault) throws InterruptedException {
            faultInjector.add(FaultSpec.parse(fault), true);
        }

        private static boolean isHeld(ProbedLab.Connection connection) throws Exception {
            return connection.staysBelow(connection.send(1));
        }

        @Test
        void aPartitionHoldsBothDirectionsAndNoOtherLink() throws Exception {
            inject("partition turtle1 | turtle2");
            assertThat(isHeld(there) && isHeld(back)).isTrue();
            lab.connect(3, 2).timeFor(1);
        }

        @Test
        void aOneWayCutLetsAnyAmountThroughTheOtherWay() throws Exception {
            inject("isolate turtle2 --one-way in");
            assertThat(isHeld(there)).isTrue();
            back.timeFor(3 << 20);
        }

        @Test
        void aDelayAffectsOneDirectionUntilHealed() throws Exception {
            inject("delay turtle1 1m --one-way out");
            long sent = there.send(1);
            back.timeFor(1);
            assertThat(there.staysBelow(sent)).isTrue();
            faultInjector.healOwn();
            // The wait is shorter than the delay, so only the healing can end it.
            eventually("the delayed byte arrives", TestTimeouts.ofSeconds(40), there::received, it -> it >= sent);
        }

        @Test
        void delaysAddUp() throws Exception {
            inject("delay turtle1 200ms");
            inject("delay turtle2 200ms --jitter 50ms");
            assertThat(there.timeFor(1)).isGreaterThan(Duration.ofMillis(350));
        }

        @Test
        void jitterKeepsTheOrderOfBytes() throws Exception {
            inject("delay all 5ms --jitter 5ms");
            var bytes = new byte[3 << 20];
            new SplittableRandom(1).nextBytes(bytes);
            there.start().getOutputStream().write(bytes);
            there.awaitReceived(bytes.length);
            assertThat(Arrays.mismatch(Files.readAllBytes(there.end()), bytes)).isEqualTo(-1);
        }

        @Test
        void aBandwidthLimitSlowsATransfer() throws Exception {
            inject("bandwidth turtle1 10k --one-way out");
            assertThat(there.timeFor(5 << 10)).isGreaterThan(Duration.ofMillis(490));
            back.timeFor(1 << 20);
        }

        @Test
        void packetLossAddsLatency() throws Exception {
            inject("loss turtle1 20% --one-way out");
            int sent = 0;
            while (sent < 200 && there.timeFor(1).toMillis() < 200) {
                sent++;
            }
            assertThat(sent).isLessThan(200);
        }

        @Test
        void connectionsAreResetAgainAndAgain() throws Exception {
            inject("reset turtle1 --every 2s");
            eventually("the first connection is reset", there::isBroken);
            // A reset can also hit a connection before it is established, and that one does not count.
            eventually("a later connection is established and then reset", () -> {
                var later = lab.beginConnecting(1, 2);
                eventually("the later connection is reset", later::isBroken);
                return Files.exists(later.end());
            });
        }

        @Test
        void aFlappingLinkComesBack() throws Exception {
            inject("flap turtle1 --every 2s");
            eventually("the link is down", () -> isHeld(there));
            lab.connect(1, 2).timeFor(1);
        }

        @Test
        void clientsAreAffectedOnlyOnRequest() throws Exception {
            inject("isolate turtle1 --one-way in");
            there.timeFor(1);
            inject("isolate turtle1 --one-way in --clients");
            assertThat(isHeld(there)).isTrue();
        }

        @Test
        void aFaultExpires() throws Exception {
            inject("pause turtle2 --for 1s");
            there.timeFor(1);
            var store = new FaultStore(lab.live.faultDaemon());
            eventually("the fault has expired", () -> store.read().faults(), List::isEmpty);
        }

        @Test
        void theRelayOfADeadNodeRefuses() throws Exception {
            var node = lab.live.spec().node("turtle3");
            new KillFault(lab.live, node).inject();
            eventually("turtle3 refuses connections", () -> !lab.listens(3));
            lab.live.launch(node);
            eventually("turtle3 listens again", () -> lab.listens(3));
        }

        @Test
        void healingCleansUpAfterAKilledFaultDaemon() throws Exception {
            inject("isolate turtle1");
            var daemonProcess = lab.live.faultDaemon();
            new PidFile(daemonProcess.path().resolve("pid"))
                    .process()
                    .flatMap(it -> ProcessHandle.of(it.pid()))
                    .orElseThrow()
                    .destroyForcibly();
            eventually("the fault daemon has died", daemonProcess::hasDied);
            faultInjector.healOwn();
            lab.connect(1, 2).timeFor(1);
        }
    }
}
