package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.client.RemoteMember;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

/** Tests of {@code labctl add} with a new node that starts, and one that never does. */
class AddCommandTest {

    @TempDir
    Path folder;

    private int port;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void createLab() throws IOException {
        port = TestLabs.writeFile(folder, 1);
        assertThat(labctl("up").exitCode()).isZero();
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    private List<Path> kept() throws IOException {
        try (var files = Files.walk(folder.resolve(".lab"))) {
            return files.filter(it -> it.toString().endsWith(".log")).toList();
        }
    }

    @Test
    void aNewNodeIsPromotedToVoter() {
        var added = labctl("add", "turtle2");
        assertThat(added.exitCode()).as(added.err()).isZero();
        assertThat(added.out()).isEqualTo("turtle2 http://127.0.0.1:" + (port + 2) + "\n");
        assertThat(added.err()).contains("turtle2: learner added", "turtle2: promoted to voter");
        assertThat(driver.cluster().members()).noneMatch(RemoteMember::learner);
    }

    @Test
    void aNewNodeWithoutANameGetsTheNextFreeOne() {
        assertThat(labctl("add").out()).isEqualTo("turtle2 http://127.0.0.1:" + (port + 2) + "\n");
        assertThat(labctl("add", "turtle4").out()).startsWith("turtle4 ");
        assertThat(labctl("add").out()).startsWith("turtle5 ");
    }

    /** For example, its port is in use. The cluster and the lab stay unchanged. */
    @Test
    void aLearnerThatNeverStartsIsRemovedAgain() {
        driver.dying.add("turtle2");
        var added = labctl("add", "turtle2");
        assertThat(added.exitCode()).isEqualTo(4);
        assertThat(added.out()).isEmpty();
        assertThat(added.err())
                .contains("turtle2 died right after its start")
                .contains("turtle2 has been removed from the cluster and the lab");
        assertThat(driver.cluster().members()).noneMatch(RemoteMember::learner);
        assertThat(driver.acts).contains("destroy turtle2");
        assertThat(labctl("status").out()).contains("turtle1").doesNotContain("turtle2");
    }

    @Test
    void itCanBeAddedAgainOnceTheCauseIsFixed() {
        driver.dying.add("turtle2");
        assertThat(labctl("add", "turtle2").exitCode()).isEqualTo(4);
        driver.dying.clear();
        var again = labctl("add", "turtle2");
        assertThat(again.exitCode()).as(again.err()).isZero();
    }

    /** The node's own log is removed with it, so the error names a saved copy. */
    @Test
    void theLogOfOneThatWasRemovedIsKeptWhereTheFailureSays() throws IOException {
        driver.dying.add("turtle2");
        var added = labctl("add", "turtle2");
        var logs = kept();
        assertThat(logs).hasSize(1);
        assertThat(logs.getFirst()).content().startsWith("daemon: ");
        assertThat(added.err()).contains("its log, " + logs.getFirst() + ", ends:");
        assertThat(added.err()).doesNotContain("/nodes/turtle2/turtle2.log");
        assertThat(labctl("down").exitCode()).isZero();
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    @Test
    void aDuplicateNameIsRefused() {
        var args = new ArrayList<>(List.of("add", "turtle1"));
        var added = labctl(args.toArray(String[]::new));
        assertThat(added.exitCode()).isEqualTo(2);
        assertThat(added.err()).contains("has a node 'turtle1' already: name another");
        assertThat(driver.cluster().members()).noneMatch(RemoteMember::learner);
    }
}
