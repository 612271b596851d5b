package turtlelab.labctl.lab.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.render.ProgressReporter;

/** Tests the status of a cluster that is still starting, and of one that has lost members. */
class LabStatusTest {

    @TempDir
    Path folder;

    private final RecordingDriver driver = new RecordingDriver();
    private LiveLab lab;

    @BeforeEach
    void createLab() throws InterruptedException {
        lab = TestLabs.live(TestLabs.onSharedAddress(3), driver, folder);
        new UpAction(lab, ProgressReporter.silent(), Duration.ofSeconds(5)).run();
    }

    @AfterEach
    void end() {
        driver.close();
    }

    @Test
    void aRunningNodeThatDoesNotRespondYetIsAwaited() throws InterruptedException {
        driver.silences.put("turtle3", 4);
        var labStatus = new ClusterProbe(lab).settle();
        assertThat(labStatus.allHealthy()).isTrue();
        assertThat(driver.silences).containsEntry("turtle3", 0);
    }

    @Test
    void aLeaderIsWaitedForToo() throws InterruptedException {
        driver.questionsToElection.set(7);
        assertThat(new ClusterProbe(lab).settle().leader()).isPresent();
    }

    @Test
    void aNodeThatNeverRespondsIsShownAsSuchAfterTheTimeout() throws InterruptedException {
        driver.silences.put("turtle3", Integer.MAX_VALUE);
        assertThat(new ClusterProbe(lab).settle().reports())
                .extracting(NodeReport::health)
                .containsExactly(NodeHealth.HEALTHY, NodeHealth.HEALTHY, NodeHealth.UNREACHABLE);
    }

    @Test
    void aNodeOfAnotherClusterIsUnhealthyRatherThanRemoved() throws InterruptedException {
        driver.cluster().drop("turtle3");
        driver.complaints.put("turtle3", Integer.MAX_VALUE);
        assertThat(new ClusterProbe(lab).probe().reports().getLast().health()).isEqualTo(NodeHealth.REMOVED);

        driver.strangers.add("turtle3");
        var labStatus = new ClusterProbe(lab).probe();
        var stranger = labStatus.reports().getLast();
        assertThat(stranger.health()).isEqualTo(NodeHealth.UNHEALTHY);
        assertThat(stranger.reason()).startsWith("it belongs to another cluster, bad, and turtle1 to c1");
        assertThat(stranger.needsIntervention()).isTrue();
        assertThat(labStatus.isHealthy()).isFalse();
    }

    @Test
    void aNodeThatWasRemovedIsToldApartFromOneThatIsDown() throws InterruptedException {
        lab.signal(lab.spec().node("turtle2"), Signal.KILL);
        lab.signal(lab.spec().node("turtle3"), Signal.KILL);
        driver.cluster().demote("turtle2");
        driver.cluster().drop("turtle3");
        var reports = new ClusterProbe(lab).probe().reports();
        assertThat(reports)
                .extracting(NodeReport::health)
                .containsExactly(NodeHealth.HEALTHY, NodeHealth.STOPPED, NodeHealth.REMOVED);
        assertThat(reports.getLast().reason()).isEqualTo("it is not a member of the cluster");
    }

    @Test
    void twoHealthyClustersAreReportedByTheirIds() throws InterruptedException {
        assertThat(new ClusterProbe(lab).probe().split()).isEmpty();
        driver.strangers.add("turtle1");

        assertThat(new ClusterProbe(lab).probe().split().orElseThrow().cause())
                .startsWith("2 cluster IDs")
                .endsWith("bad on turtle1; c1 on turtle2, turtle3");
    }
}
