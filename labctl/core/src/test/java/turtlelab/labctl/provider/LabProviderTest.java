package turtlelab.labctl.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.RestartPlan;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.Symptom;

class LabProviderTest extends FakeLabFixture {

    @Test
    void aNewLabReportsEachStageAndASecondUpChangesNothing() throws Exception {
        plan(1, "3.9.0");
        provider.create();
        assertThat(progress.of("turtle1")).containsExactly("created", "provisioned", "starting", "healthy", "healthy");
        assertThat(output()).contains("newer than the versions");

        forgetActs();
        provider.create();
        assertThat(driver.acts).isEmpty();
        assertThat(output()).contains("running already");
    }

    @Test
    void versionsThatCannotFormAClusterCreateNothing() throws Exception {
        plan(3, "3.4.23");
        open(lab.spec().withBinary(nodes(3), etcd("3.6.5")));
        assertRefused(provider::create, "cannot form a cluster");
    }

    @Test
    void aLostMachineIsCreatedAgainByUpAndSkippedByDown() throws Exception {
        up(3);
        kill(3);
        driver.poweredOff.add("turtle3");
        assertThat(symptoms()).endsWith(Symptom.MACHINE_LOST);
        assertThat(new ClusterProbe(lab).probeRoles().report(node(3)).hasLostMachine())
                .isTrue();
        assertThat(new ClusterProbe(lab).probeHealth(nodes(3)).report(node(3)).hasLostMachine())
                .isTrue();
        assertThat(diagnosis()).contains("turtle3 is gone", "labctl up");
        provider.create();
        assertFlawless(3);

        kill(3);
        driver.poweredOff.add("turtle3");
        driver.keepsAddresses = true;
        provider.destroy();
        assertThat(output())
                .contains("turtle3: unreachable", "removing the machines", "deleting the lab")
                .doesNotContain("left as it is");
        assertThat(driver.disks).isEmpty();
        assertThat(lab.folder().path()).doesNotExist();
    }

    @Test
    void aPausedNodeIsStoppedButNotStarted() throws Exception {
        up(3);
        provider.node(node(2)).pause();
        assertRefused(() -> provider.start(all()), "turtle2 is paused: run `labctl resume turtle2`");
        kill(1, 3);
        provider.start(nodes(1));
        assertThat(output()).contains("1 of 3 members run");
        provider.stop(nodes(2));
        assertThat(driver.running()).isEqualTo(nodes(1));
    }

    @Test
    void aRunningNodeCountsTowardsTheQuorumOfAStart() throws Exception {
        up(3);
        kill(2, 3);
        driver.complaints.put("turtle2", 1);
        provider.start(nodes(2));
        assertThat(progress.of("turtle2")).containsExactly("starting", "waiting for a leader", "healthy", "healthy");
    }

    @Test
    void aStartOrRestartFailsOnlyForTheNodeWhoseDataDiffers() throws Exception {
        var normal = new StartOptions(StartOptions.Mode.NORMAL, Optional.empty());
        var unchanged = new RestartPlan(Optional.empty(), false, false);
        up(3);
        kill(3);
        driver.data("turtle3").revision = 4;

        assertFails(() -> provider.start(nodes(3), normal), "turtle3 runs, but its data differs");
        assertFails(() -> provider.restart(nodes(3), unchanged), "labctl replace turtle3");
        provider.restart(nodes(2), unchanged);
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void stopNamesTheNodesThatIgnoreIt() throws Exception {
        up(3);
        driver.ignoringSigterm.add("turtle2");
        assertFails(() -> provider.stop(all()), "after SIGTERM: turtle2. ");
    }

    @Test
    void aStartFailsOnSeparateClustersWhetherOrNotEachIsHealthy() throws Exception {
        up(3);
        driver.strangers.add("turtle3");
        provider.start(all(), StartOptions.UNCOMPARED);
        assertFails(() -> provider.start(all()), "do not form one cluster", "replace turtle3");
        driver.isolated.add("turtle3");
        assertFails(() -> provider.start(all(), StartOptions.UNCOMPARED), "do not form one cluster");
    }

    @Test
    void aSlowedLabIsNotWaitedFor() throws Exception {
        up(3);
        driver.isolated.add("turtle3");
        slowDownTime();
        provider.start(all());
        assertThat(output()).contains("time is slowed");
    }
}
