package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.client.RemoteMember;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

/** Tests of {@code labctl replace}, and of how {@code status} suggests it. */
class ReplaceCommandTest {

    @TempDir
    Path folder;

    private int port;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void createLab() throws IOException {
        port = TestLabs.writeFile(folder, 3);
        assertThat(labctl("up").exitCode()).isZero();
        driver.acts.clear();
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    @Test
    void statusNamesTheCorruptMemberAndTheFix() {
        driver.cluster().corrupt.add(driver.cluster().member("turtle3").id());
        var status = labctl("status");
        assertThat(status.exitCode()).isEqualTo(5);
        assertThat(status.out())
                .containsPattern("turtle3 .* corrupt ")
                .contains("turtle3: its data differs from the others'")
                .contains("run `labctl replace turtle3`");
        assertThat(labctl("status", "--json").out())
                .contains("\"health\" : \"corrupt\"")
                .contains("labctl replace turtle3");
    }

    @Test
    void aMemberWithWrongDataIsReplacedInOneStep() {
        driver.cluster().corrupt.add(driver.cluster().member("turtle3").id());
        var replaced = labctl("replace", "turtle3");
        assertThat(replaced.exitCode()).as(replaced.err()).isZero();
        assertThat(replaced.out()).isEqualTo("turtle3 http://127.0.0.1:" + (port + 4) + "\n");
        assertThat(replaced.err())
                .contains("turtle3: member removed", "turtle3: stopped", "turtle3: wiped")
                .contains("turtle3: learner added", "turtle3: promoted to voter");
        assertThat(driver.acts)
                .containsSubsequence(
                        "remove member turtle3", "SIGTERM turtle3", "set aside the data of turtle3", "launch turtle3");
        assertThat(labctl("status").exitCode()).isZero();
    }

    @Test
    void aDeadMemberIsReplacedToo() {
        labctl("kill", "turtle3");
        var replaced = labctl("replace", "turtle3");
        assertThat(replaced.exitCode()).as(replaced.err()).isZero();
        assertThat(driver.acts).contains("remove member turtle3", "launch turtle3");
        assertThat(labctl("status").exitCode()).isZero();
    }

    @Test
    void theLeaderIsReplacedThroughAnotherMember() {
        var replaced = labctl("replace", "leader");
        assertThat(replaced.exitCode()).as(replaced.err()).isZero();
        assertThat(driver.acts).contains("remove member turtle1", "launch turtle1");
    }

    @Test
    void whatCouldCostTheQuorumIsRefusedAndNothingIsTouched() {
        labctl("kill", "turtle2");
        driver.acts.clear();
        var replaced = labctl("replace", "turtle3");
        assertThat(replaced.exitCode()).isEqualTo(2);
        assertThat(replaced.err())
                .contains("replacing turtle3 now could cost the quorum. 3 voters need 2")
                .contains("bring a dead member back first");
        assertThat(driver.acts).isEmpty();
    }

    @Test
    void noMemberIsRemovedWhileAnotherLearnerWouldKeepItOut() {
        driver.cluster().demote("turtle2");

        var replaced = labctl("replace", "turtle3");

        assertThat(replaced.exitCode()).isEqualTo(2);
        assertThat(replaced.err()).contains("one learner at a time");
        assertThat(driver.acts).isEmpty();
    }

    @Test
    void statusShowsTheIdOfADeadMember() {
        labctl("kill", "turtle3");

        assertThat(labctl("status").out())
                .containsPattern("turtle3 +%x "
                        .formatted(driver.cluster().member("turtle3").id()));
    }

    @Test
    void theOnlyRunningMemberCannotBeReplaced() {
        labctl("kill", "turtle1", "turtle2");
        var replaced = labctl("replace", "turtle3");
        assertThat(replaced.exitCode()).isEqualTo(2);
        assertThat(replaced.err()).contains("no other member of the cluster is there");
    }

    @Test
    void anInterruptedReplacementResumes() {
        driver.dying.add("turtle3");
        var failed = labctl("replace", "turtle3");
        assertThat(failed.exitCode()).isEqualTo(4);
        assertThat(failed.err())
                .contains("turtle3 died right after its start")
                .contains("`labctl replace turtle3` resumes from here");
        driver.dying.clear();
        var again = labctl("replace", "turtle3");
        assertThat(again.exitCode()).as(again.err()).isZero();
        assertThat(driver.cluster().members()).noneMatch(RemoteMember::learner);
    }

    @Test
    void aNodeThatIsNotThereIsNamed() {
        var replaced = labctl("replace", "turtle9");
        assertThat(replaced.exitCode()).isEqualTo(1);
        assertThat(replaced.err()).contains("turtle9");
    }

    @Test
    void noNodeStartsUntilAnInterruptedRestoreIsRepeated() {
        driver.readOnly.add("turtle2");
        assertThat(labctl("restart", "--empty").exitCode()).isEqualTo(4);
        driver.readOnly.clear();

        assertThat(labctl("up").err()).contains("a restore was interrupted");
        assertThat(labctl("restart", "--empty").exitCode()).isZero();
        assertThat(driver.acts).containsOnlyOnce("set aside the data of turtle1", "launch turtle1");
    }
}
