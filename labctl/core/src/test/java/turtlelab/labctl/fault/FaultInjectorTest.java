package turtlelab.labctl.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.RecoverySource;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.provider.LabProvider;

class FaultInjectorTest extends FakeLabFixture {
    private Fault inject(String spec) throws InterruptedException {
        return provider.faults().add(FaultSpec.parse(spec), false);
    }

    @Test
    void anEndThatIsSetAfterTheInjectionIsStored() throws Exception {
        up(3);
        var fault = provider.faults().add(FaultSpec.parse("kill turtle2"), false);

        var timed = provider.faults().endAfter(fault, Duration.ofHours(1));

        assertThat(timed.until() - fault.since()).isBetween(3_600_000L, 7_200_000L);
        assertThat(provider.faults().active()).containsExactly(timed);
    }

    @Test
    void onlyForceBreaksTheQuorumAndDamageNeedsItEvenThen() throws Exception {
        up(3);
        inject("pause turtle3");
        assertRefused(() -> inject("kill turtle2"), "1 of 3 voters would stay connected");
        provider.faults().add(FaultSpec.parse("kill turtle2"), true);
        assertRefused(() -> inject("wipe turtle1"), "Data may be lost");
        inject("kill turtle1");

        assertThat(provider.faults().heal(_ -> true)).extracting(Fault::id).containsExactly(1, 2, 3);
        assertFlawless(3);
    }

    @Test
    void neitherALearnerNorANodeThatWasPausedByHandCounts() throws Exception {
        up(3);
        lab.signal(node(3), Signal.STOP);
        assertRefused(() -> inject("kill turtle2"), "1 of 3 voters");
        lab.signal(node(3), Signal.CONT);
        driver.cluster().demote("turtle3");
        assertRefused(() -> inject("kill turtle2"), "1 of 2 voters");
    }

    @Test
    void aNodeThatIsCutOffGetsTimeAndIsThenNamed() throws Exception {
        up(3);
        driver.complaints.put("turtle3", Integer.MAX_VALUE);
        assertRefused(() -> inject("kill turtle2"), "would break the quorum", "turtle3: ");
        driver.complaints.put("turtle3", 3);
        assertThat(inject("kill turtle2").nodes()).containsExactly("turtle2");
    }

    @Test
    void aFollowerIsARunningVoter() throws Exception {
        up(5);
        driver.cluster().preferredLeader = "turtle4";
        driver.cluster().demote("turtle1");
        kill(2);
        driver.questionsToElection.set(4);
        assertThat(provider.faults()
                        .add(FaultSpec.parse("pause follower"), true)
                        .nodes())
                .containsExactly("turtle3");
        assertRefused(() -> inject("kill leader"), "there is no leader");
    }

    @Test
    void aFaultThatTheEngineLacksIsRefused() throws Exception {
        up(1);
        assertRefused(() -> inject("clock-offset turtle1 1h"), "not possible with etcd");
    }

    @Test
    void aHiddenOrUndoneFaultIsNotListed() throws Exception {
        up(5);
        assertThat(provider.faults().addHidden(FaultSpec.parse("kill turtle5")).hidden())
                .isTrue();
        var listed = inject("kill turtle4");
        assertThat(provider.faults().active()).containsExactly(listed);
        provider.start(nodes(4));
        assertThat(provider.faults().active()).isEmpty();
    }

    @Test
    void aProviderHealsOnlyItsOwnFaults() throws Exception {
        up(5);
        var foreign = LabProvider.of(lab).faults().add(FaultSpec.parse("kill turtle5"), false);
        inject("kill turtle4");
        provider.faults().healExpired();
        assertThat(driver.running()).hasSize(3);
        provider.faults().healOwn();
        assertThat(provider.faults().active()).containsExactly(foreign);
    }

    @Test
    void anExpiredFaultIsHealed() throws Exception {
        up(3);
        inject("kill turtle3");
        new FaultStore(lab.faultDaemon()).change(all -> all.map(Fault::expired));
        provider.faults().healExpired();
        assertFlawless(3);
    }

    @Test
    void aFailedHealStaysListedAndARepairedNodeIsNotWipedAgain() throws Exception {
        up(3);
        inject("wipe turtle3");
        driver.dying.add("turtle3");
        assertFails(() -> provider.faults().heal(_ -> true), "fault 1 (wipe turtle3) is not healed");
        assertThat(provider.faults().active()).singleElement().matches(Fault::hasHealError);
        var other = inject("dns-slow");
        assertThat(provider.faults().heal(other::equals)).containsExactly(other);

        driver.dying.clear();
        provider.replace(nodes(3));
        forgetActs();
        provider.faults().heal(_ -> true);
        assertThat(acts()).isEmpty();
        assertThat(new FaultStore(lab.faultDaemon()).read().faults()).isEmpty();
    }

    @Test
    void healingAWipeReportsAReplacementWithOtherKeys() throws Exception {
        up(3);
        inject("wipe turtle3");
        driver.cluster().replayedHash = 2;
        provider.faults().heal(_ -> true);

        assertThat(output()).contains("turtle3 was replaced, but has other keys");
        assertThat(diagnosis()).contains("restart --from turtle1");
    }

    @Test
    void aNewClusterEndsOnlyTheDamage() throws Exception {
        up(3);
        var other = inject("dns-slow");
        inject("wipe turtle3");
        provider.recover(new RecoverySource.Empty());
        assertThat(new FaultStore(lab.faultDaemon()).read().faults()).containsExactly(other);
    }

    @Test
    void theFaultsOfAHaltedMachineAreListedAndHealed() throws Exception {
        up(5);
        inject("kill turtle3");
        inject("pause turtle4");
        inject("kill turtle4");
        driver.poweredOff.add("turtle4");

        assertThat(provider.faults().active()).hasSize(3);
        assertThat(provider.faults().heal(_ -> true)).hasSize(3);
        assertThat(lab.process(node(3))).isPresent();
        assertThat(output()).contains("turtle4 stays down");
    }
}
