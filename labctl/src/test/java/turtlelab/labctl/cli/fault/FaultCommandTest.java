package turtlelab.labctl.cli.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

class FaultCommandTest {
    @TempDir
    Path folder;

    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void createLab() throws IOException {
        TestLabs.writeFile(folder, 3);
        assertThat(labctl("up").exitCode()).isZero();
    }

    @AfterEach
    void end() {
        driver.close();
    }

    private LabctlRun labctl(String line) {
        return LabctlRun.labctl(folder, driver, line.split(" ", -1));
    }

    @Test
    void aNewClusterEndsTheFaultsThatDamagedTheOldOne() {
        assertThat(labctl("fault add wipe all --force").err()).contains("too few members are left");

        var restart = labctl("restart --empty");

        assertThat(restart.exitCode()).as(restart.err()).isZero();
        labctl("stop turtle1");
        assertThat(labctl("status").out()).doesNotContain("wipe all");
    }

    @Test
    void anotherLabctlSeesTheFaultAndDownLeavesNothingOfIt() {
        labctl("fault add kill turtle2");
        assertThat(labctl("status").out()).contains("stopped", "fault 1: kill turtle2, until healed");
        assertThat(labctl("status --json").out()).containsOnlyOnce("\"kill turtle2\"");
        labctl("down");
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    @Test
    void aNodeStaysDownUntilItsLastFaultIsHealed() {
        labctl("fault add kill turtle2");
        labctl("fault add kill turtle2");
        assertThat(labctl("fault heal").err()).contains("--all");
        labctl("fault heal 1");
        assertThat(driver.running()).hasSize(2);
        labctl("fault heal 2");
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void quorumLossRequiresForce() {
        labctl("fault add pause turtle3");
        var refused = labctl("fault add kill turtle2");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("would break the quorum", "--force");
        assertThat(driver.running()).hasSize(3);
        assertThat(labctl("fault add kill turtle2 --force").exitCode()).isZero();
        assertThat(labctl("fault add wipe turtle1").err()).contains("Data may be lost permanently");
        labctl("fault heal --all");
        assertThat(labctl("status").exitCode()).isZero();
    }

    @Test
    void aKilledNodeThatSomebodyStartsHasNoFaultAnyMore() {
        labctl("fault add kill turtle2");
        labctl("start turtle2");
        assertThat(labctl("fault list").out()).contains("No fault");
    }

    @Test
    void anUnsupportedFaultIsRefusedWithWhatSupportsIt() {
        assertThat(labctl("fault add clock-offset turtle1 -1h").err())
                .contains("not possible with etcd", "the engine turtled");
        assertThat(labctl("fault add delay all").err()).contains("but docker");
        assertThat(labctl("fault list --kinds").out())
                .containsPattern("kill NODES .* yes")
                .containsPattern("power-loss NODES .* no");
    }

    @Test
    void aScriptIsFullyValidatedBeforeItsFirstFault() throws Exception {
        Files.writeString(folder.resolve("s.yaml"), "at 1s: kill turtle1\nat 2s: kill turtel2");
        assertThat(labctl("fault script s.yaml").err()).contains("s.yaml:2:", "'turtle2'?");
        assertThat(driver.acts).noneMatch(it -> it.startsWith("SIG"));
    }

    @Test
    void aScriptThatFailsHealsItsOwnFaultsAndNoOthers() throws Exception {
        labctl("fault add dns-slow");
        Files.writeString(folder.resolve("s.yaml"), "at 1s: kill turtle2\nat 2s: kill turtle3");
        assertThat(labctl("fault script s.yaml").err()).contains("s.yaml:2: kill turtle3 would break the quorum");
        assertThat(driver.acts).containsSubsequence("SIGKILL turtle2", "launch turtle2");
        assertThat(labctl("fault list").out().lines()).containsExactly("fault 1: dns-slow 2s, until healed");
    }

    @Test
    void allDamagedMembersGoBeforeOneIsAddedWhichAClusterWithDeadOnesRefuses() throws IOException {
        labctl("down");
        TestLabs.writeFile(folder, 5);
        labctl("up");
        labctl("fault add wipe turtle2,turtle3");
        driver.acts.clear();
        var healing = labctl("fault heal --all");
        assertThat(driver.acts)
                .as(healing.err())
                .containsSubsequence("remove member turtle3", "launch turtle2", "launch turtle3");
    }

    @Test
    void aFailedHealStaysListedUntilARetrySucceeds() {
        labctl("fault add kill turtle2");
        driver.dying.add("turtle2");

        assertThat(labctl("fault heal --all").exitCode()).isNotZero();
        assertThat(labctl("fault list").out()).contains("fault 1: kill turtle2, not healed: ");
        assertThat(labctl("fault list --json").out()).contains("healError");
        assertThat(labctl("fault heal --all").exitCode()).isNotZero();

        driver.dying.clear();
        assertThat(labctl("fault heal --all").exitCode()).isZero();
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void aReplacementWaitsForTheOtherFaultsOfItsNode() {
        labctl("fault add wipe turtle2");
        labctl("fault add kill turtle2");

        assertThat(labctl("fault heal 1").err()).contains("when fault 2 is healed");
        assertThat(driver.acts).doesNotContain("remove member turtle2");

        assertThat(labctl("fault heal 2").out()).contains("1 is healed", "2 is healed");
        assertThat(driver.acts).containsSubsequence("remove member turtle2", "launch turtle2");
    }

    @Test
    void aNodeThatTheUserHasRepairedIsNotWipedAgain() {
        labctl("fault add wipe turtle2");
        driver.dying.add("turtle2");
        labctl("fault heal --all");
        driver.dying.clear();
        labctl("replace turtle2");
        driver.acts.clear();

        assertThat(labctl("fault list").out()).contains("No fault");
        assertThat(labctl("fault heal --all").exitCode()).isZero();
        assertThat(driver.acts).doesNotContain("remove member turtle2");
    }

    @Test
    void aLearnerDoesNotCountTowardsTheQuorum() {
        driver.cluster().demote("turtle3");

        assertThat(labctl("fault add wipe turtle2").err()).contains("1 of 2 voters");
    }

    @Test
    void aRemovedMemberDoesNotRaiseTheQuorum() {
        assertThat(labctl("add turtle4").exitCode()).isZero();
        labctl("kill turtle4");
        driver.cluster().drop("turtle4");

        assertThat(labctl("fault add pause follower").out()).contains("pause turtle2");
    }
}
