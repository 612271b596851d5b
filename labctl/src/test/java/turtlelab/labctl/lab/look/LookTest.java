package turtlelab.labctl.lab.look;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.lab.action.Up;
import turtlelab.labctl.render.Progress;
import turtlelab.labctl.stage.RecordingDriver;
import turtlelab.labctl.stage.TestLabs;

/**
 * Tests the status of a cluster that is still starting, and of one that has lost members.
 */
class LookTest {

    @TempDir Path folder;
    private final RecordingDriver driver = new RecordingDriver();
    private LiveLab lab;

    @BeforeEach
    void raise() throws InterruptedException {
        lab = TestLabs.live(TestLabs.threeTurtles(120), driver, folder);
        new Up(lab, Progress.silent(), Duration.ofSeconds(5)).run();
    }

    @AfterEach
    void end() {
        driver.close();
    }

    @Test
    void aNodeThatRunsButDoesNotAnswerYetIsWaitedFor() throws InterruptedException {
        driver.silences.put("turtle3", 4);
        var look = Look.settled(lab);
        assertThat(look.allHealthy()).isTrue();
        assertThat(driver.silences).containsEntry("turtle3", 0);
    }

    @Test
    void aLeaderIsWaitedForToo() throws InterruptedException {
        driver.questionsToElection.set(7);
        assertThat(Look.settled(lab).leader()).isPresent();
    }

    @Test
    void whatNeverAnswersIsShownAsItIsWhenTheTimeIsOver() throws InterruptedException {
        driver.silences.put("turtle3", Integer.MAX_VALUE);
        assertThat(Look.settled(lab).reports())
                .extracting(NodeReport::health)
                .containsExactly(Health.HEALTHY, Health.HEALTHY, Health.UNREACHABLE);
    }

    @Test
    void aNodeOfAnotherClusterIsNotCalledRemovedAndTheLabIsNotWell() throws InterruptedException {
        driver.remove(driver.id("127.2.120.4"));
        driver.complaints.put("turtle3", Integer.MAX_VALUE);
        assertThat(Look.at(lab).reports().getLast().health()).isEqualTo(Health.REMOVED);

        driver.strangers.add("turtle3");
        var look = Look.at(lab);
        var stranger = look.reports().getLast();
        assertThat(stranger.health()).isEqualTo(Health.UNHEALTHY);
        assertThat(stranger.reason())
                .startsWith("it belongs to another cluster, bad, and turtle1 to c1");
        assertThat(stranger.needsAHand()).isTrue();
        assertThat(look.allMembersHealthy()).isFalse();
    }

    @Test
    void aNodeThatWasRemovedIsToldApartFromOneThatIsDown() throws InterruptedException {
        lab.signal(lab.lab().node("turtle2"), Signal.KILL);
        lab.signal(lab.lab().node("turtle3"), Signal.KILL);
        driver.remove(driver.id("127.2.120.4"));
        var reports = Look.at(lab).reports();
        assertThat(reports)
                .extracting(NodeReport::health)
                .containsExactly(Health.HEALTHY, Health.STOPPED, Health.REMOVED);
        assertThat(reports.getLast().reason())
                .isEqualTo("it is not a member of the cluster: run `labctl replace turtle3`");
    }
}
