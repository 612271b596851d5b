package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fixture.RecordedProgress;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.render.ProgressReporter;

class StartActionTest {

    @TempDir
    Path folder;

    private final RecordingDriver driver = new RecordingDriver();
    private final RecordedProgress progress = new RecordedProgress();
    private LiveLab lab;

    @BeforeEach
    void open() {
        lab = TestLabs.live(TestLabs.onSharedAddress(3), driver, folder);
    }

    @AfterEach
    void end() {
        driver.close();
    }

    private void start(List<String> names) throws InterruptedException {
        new StartAction(lab, progress, Duration.ofSeconds(5))
                .run(names.stream().map(lab.spec()::node).toList());
    }

    private void provision(String... names) {
        for (var name : names) {
            lab.provision(lab.spec().node(name), BootstrapConfig.newCluster(lab.spec(), driver));
        }
    }

    @Test
    void noDaemonStartsBeforeAllNodesAreProvisioned() {
        provision("turtle1", "turtle3");
        assertThatThrownBy(() -> start(List.of("turtle1", "turtle3")))
                .isInstanceOfSatisfying(
                        LabException.class, e -> assertThat(e.kind()).isEqualTo(LabException.Kind.REFUSED))
                .hasMessageContaining("not provisioned yet: turtle2");
        assertThat(driver.running()).isEmpty();
    }

    @Test
    void afterTheRestoreOfOneMachineAllDaemonsRestartOnce() throws InterruptedException {
        new UpAction(lab, progress, Duration.ofSeconds(5)).run();
        driver.restored.add("turtle2");
        driver.acts.clear();

        start(lab.spec().nodeNames());
        start(lab.spec().nodeNames());

        assertThat(driver.acts)
                .filteredOn(it -> it.matches("(SIGTERM|launch) .*"))
                .map(it -> it.substring(0, it.indexOf(' ')))
                .containsExactly("SIGTERM", "SIGTERM", "SIGTERM", "launch", "launch", "launch");
    }

    @Test
    void aClockThatIsBehindIsSetBeforeItsDaemonStarts() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        driver.clockLags.put("turtle1", Duration.ofMillis(90_500));
        driver.clockLags.put("turtle2", Duration.ofSeconds(-90));

        start(lab.spec().nodeNames());

        assertThat(driver.acts).containsSubsequence("clock turtle1 +90.500 seconds", "launch turtle1");
        assertThat(driver.acts).filteredOn(it -> it.startsWith("clock")).hasSize(1);
    }

    @Test
    void upProvisionsAllBeforeItLaunchesAny() throws InterruptedException {
        new UpAction(lab, ProgressReporter.silent(), Duration.ofSeconds(5)).run();
        int lastStamp = driver.acts.lastIndexOf("write /nodes/turtle1/provisioned");
        for (int node = 2; node <= 3; node++) {
            var stamp = "write /nodes/turtle%d/provisioned".formatted(node);
            lastStamp = Math.max(lastStamp, driver.acts.lastIndexOf(stamp));
        }
        var afterTheLastStamp = driver.acts.subList(lastStamp, driver.acts.size());
        assertThat(afterTheLastStamp).contains("launch turtle1", "launch turtle2", "launch turtle3");
    }

    @Test
    void aMachineThatIsLostInTheMiddleLeavesNothingRunningThatDidNotRunBefore() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        lab.launch(lab.spec().node("turtle1"));
        driver.lost.add("turtle3");
        assertThatThrownBy(() -> start(List.of("turtle1", "turtle2", "turtle3")))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("turtle3 is gone");
        assertThat(driver.running()).extracting(NodeSpec::name).containsExactly("turtle1");
    }

    @Test
    void aDaemonThatDiesAtOnceShowsTheEndOfItsLog() {
        provision("turtle1", "turtle2", "turtle3");
        driver.dying.add("turtle2");
        assertThatThrownBy(() -> start(List.of("turtle1", "turtle2", "turtle3")))
                .hasMessageContaining("turtle2 died right after its start")
                .hasMessageContaining("/nodes/turtle2/turtle2.log")
                .hasMessageContaining("daemon: ");
    }

    @Test
    void theShownLogBeginsAtTheFatalError() {
        var info = "{\"level\":\"info\"}";
        var fatal = "{\"level\":\"fatal\"}";
        assertThat(HealthWaiter.logTail(List.of(info, fatal))).containsExactly(fatal);
        assertThat(HealthWaiter.logTail(List.of(info, "panic: why", "trace"))).containsExactly("panic: why", "trace");
        assertThat(HealthWaiter.logTail(List.of(info))).containsExactly(info);
    }

    @Test
    void aSingleDaemonThatDiesAtOnceIsReportedToo() {
        provision("turtle1", "turtle2", "turtle3");
        driver.dying.add("turtle2");
        assertThatThrownBy(() -> start(List.of("turtle2"))).hasMessageContaining("turtle2 died");
    }

    @Test
    void anotherProcessOnTheAddressIsNotMistakenForADeadDaemon() throws Exception {
        provision("turtle1", "turtle2", "turtle3");
        driver.replaced.add("turtle2");
        assertThatThrownBy(() -> start(List.of("turtle1", "turtle2", "turtle3")))
                .hasMessageContaining("turtle2 died right after its start");
    }

    @Test
    void whereNodesOwnTheirAddressesTheHealthResponseSuffices() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        driver.replaced.add("turtle2");
        driver.keepsAddresses = true;
        start(List.of("turtle1", "turtle2", "turtle3"));
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void aNodeIsPolledUntilItIsHealthy() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        driver.complaints.put("turtle2", 3);
        start(List.of("turtle1", "turtle2", "turtle3"));
        assertThat(driver.complaints).containsEntry("turtle2", 0);
    }

    @Test
    void probingLeavesHalfOfTheTimeToSlowMachines() {
        assertThat(HealthWaiter.pollInterval(Duration.ofMillis(7), true)).hasMillis(100);
        assertThat(HealthWaiter.pollInterval(Duration.ofSeconds(1), true)).hasSeconds(1);
        assertThat(HealthWaiter.pollInterval(Duration.ofMinutes(1), true)).hasSeconds(2);
    }

    @Test
    void aSlowResponseOfALocalNodeDoesNotDelayTheNextProbe() {
        assertThat(HealthWaiter.pollInterval(Duration.ofSeconds(2), false)).hasMillis(100);
    }

    @Test
    void tooFewNodesForAQuorumAreStartedWithoutWaitingForALeader() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");

        driver.complaints.put("turtle3", Integer.MAX_VALUE);
        start(List.of("turtle3"));
        assertThat(driver.running()).hasSize(1);
        assertThat(progress.told())
                .contains("1 of 3 members run; a quorum needs 2: start more for a leader to be elected");
    }

    @Test
    void thePartialMemberListOfAStartingNodeShowsNoLackOfAQuorum() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        driver.replays.put("turtle2", 3);

        start(List.of("turtle2", "turtle3"));

        assertThat(progress.told()).noneMatch(it -> it.contains("a quorum needs"));
    }

    @Test
    void thePartialMemberListOfAStartingNodeShowsNoQuorum() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        driver.replays.put("turtle1", 3);
        driver.complaints.put("turtle1", Integer.MAX_VALUE);

        start(List.of("turtle1"));

        assertThat(progress.told()).anyMatch(it -> it.startsWith("1 of 3 members run"));
    }

    @Test
    void membersOutsideTheLabCountToo() {
        var bootstrap = BootstrapConfig.newCluster(lab.spec().withNodes(7), driver);
        lab.spec().nodes().forEach(it -> lab.provision(it, bootstrap));
        assertThatThrownBy(() -> start(List.of("turtle1", "turtle2", "turtle3")))
                .hasMessageContaining("not healthy after 5 s")
                .hasMessageContaining("3 of 7 members run; a quorum needs 4");
    }

    @Test
    void nodesThatAlreadyRunCountTowardTheQuorum() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        start(List.of("turtle1", "turtle2"));
        driver.complaints.put("turtle3", Integer.MAX_VALUE);
        assertThatThrownBy(() -> start(List.of("turtle3")))
                .hasMessageContaining("not healthy after 5 s")
                .hasMessageNotContaining("a quorum needs");
    }

    @Test
    void anAlarmIsNotShownAsAMissingLeader() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        start(List.of("turtle1", "turtle2"));
        driver.cluster().corrupt.add(1L);
        assertThatThrownBy(() -> start(List.of("turtle3"))).hasMessageContaining("the CORRUPT alarm is raised");
        assertThat(progress.of("turtle3")).containsOnly("starting", "the CORRUPT alarm is raised");
    }

    @Test
    void aNodeThatExitsAsANonMemberIsReportedWithTheFix() throws InterruptedException {
        var nodes = List.of("turtle1", "turtle2", "turtle3");
        provision("turtle1", "turtle2", "turtle3");
        start(nodes);
        lab.signal(lab.spec().node("turtle3"), Signal.KILL);
        driver.cluster().drop("turtle3");
        start(nodes);
        var fix = "it is not a member of the cluster: run `labctl replace turtle3`, or `labctl remove turtle3`";
        assertThat(progress.told()).contains("turtle3: " + fix);
        assertThat(new ClusterProbe(lab).probe().isHealthy()).isTrue();
        assertThatThrownBy(() -> start(List.of("turtle3")))
                .hasMessageContaining("turtle3 died right after its start (%s)".formatted(fix));
    }

    @Test
    void aClusterThatStaysUnhealthyIsReportedWithReasonAndLogs() throws InterruptedException {
        provision("turtle1", "turtle2", "turtle3");
        start(List.of("turtle1", "turtle2", "turtle3"));
        lab.signal(lab.spec().node("turtle2"), Signal.STOP);
        var patient = new HealthWaiter(lab, ProgressReporter.silent(), Duration.ofSeconds(5));
        assertThatThrownBy(() -> patient.await(lab.spec().nodes()))
                .isInstanceOfSatisfying(
                        LabException.class, e -> assertThat(e.kind()).isEqualTo(LabException.Kind.UNHEALTHY))
                .hasMessageContaining("not healthy after 5 s")
                .hasMessageContaining("turtle2: it is paused; its log: /nodes/turtle2");
    }
}
