package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.SharedLoopback;

/** Tests that names and roles select the same nodes in every command, in a lab that turtle2 leads. */
class NodeSelectionTest {

    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void createLab() throws IOException {
        TestLabs.writeFile(folder, 3);
        succeed("up");
        driver.cluster().preferredLeader = "turtle2";
    }

    private LabctlRun labctl(String line) {
        return LabctlRun.labctl(folder, driver, line.split(" ", -1));
    }

    private LabctlRun succeed(String line) {
        var run = labctl(line);
        assertThat(run.exitCode()).as("%s: %s", line, run.err()).isZero();
        return run;
    }

    private List<String> nodesWith(String act) {
        return driver.acts.stream()
                .filter(it -> it.startsWith(act + " "))
                .map(it -> it.substring(act.length() + 1))
                .distinct()
                .toList();
    }

    static Stream<Arguments> commandsAndSelections() {
        var signals = Map.of(
                "kill %s",
                "SIGKILL", "pause %s", "SIGSTOP", "stop %s", "SIGTERM", "fault add kill %s --force", "SIGKILL");
        var selections = Map.of(
                "leader", "turtle2",
                "follower", "turtle1",
                "followers", "turtle1 turtle3",
                "all", "turtle1 turtle2 turtle3",
                "turtle3,LEADER", "turtle2 turtle3",
                "turtle1 rest", "turtle1 turtle2 turtle3");
        return signals.keySet().stream()
                .flatMap(command -> selections.keySet().stream()
                        .map(it -> Arguments.of(command.formatted(it), signals.get(command), selections.get(it))));
    }

    @ParameterizedTest
    @MethodSource("commandsAndSelections")
    void aSelectionMeansTheSameInCommandsAndFaults(String line, String signal, String nodes) {
        succeed(line);

        assertThat(nodesWith(signal)).containsExactlyInAnyOrder(nodes.split(" ", -1));
    }

    @Test
    void commandsThatReadTakeRolesToo() {
        assertThat(succeed("config leader").out()).contains("ETCD_NAME=\"turtle2\"");
        assertThat(succeed("status followers").out())
                .contains("turtle1", "turtle3")
                .doesNotContain("leader");
        assertThat(labctl("what-if kill follower").exitCode()).isZero();
        assertThat(labctl("what-if kill followers").exitCode()).isEqualTo(2);
        assertThat(labctl("exec all true").err()).contains("'all' selects 3 nodes");
    }

    @Test
    void aSecondFollowerIsOneThatStillRuns() {
        succeed("kill follower");

        assertThat(succeed("kill follower").err()).isEqualTo("turtle3: killed\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill leader", "fault add kill leader", "logs follower"})
    void nothingWaitsForALeaderThatCannotBeElected(String line) {
        succeed("kill turtle1 turtle2");

        var run = labctl(line);

        assertThat(run.exitCode()).isEqualTo(5);
        assertThat(run.err()).startsWith("labctl: there is no leader, since too few nodes run");
    }

    @Test
    void aLongWaitForALeaderIsAnnounced() {
        driver.isolated.addAll(List.of("turtle1", "turtle2"));

        assertThat(labctl("kill leader").err()).startsWith("waiting up to 20 s").contains("there is no leader");
    }

    @Test
    void healingNamesTheCommandsForWhatItHasLeft() {
        succeed("kill turtle1");
        succeed("pause turtle3");

        assertThat(succeed("fault heal all").err())
                .contains("turtle1 is still stopped: run `labctl start turtle1`")
                .contains("turtle3 is still paused: run `labctl resume turtle3`");
        succeed("resume");
        assertThat(succeed("start follower").err()).contains("turtle1 is still stopped");
        succeed("start turtle1");
        assertThat(succeed("fault heal --all").err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "Turtle4", "turtle_4", "leader", "all", "force", "certs", "kept"})
    void aNewNodeGetsNoInvalidOrReservedName(String name) {
        var run = labctl("add " + name);

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("labctl: '%s' cannot name a node".formatted(name))
                .hasLineCount(1);
        assertThat(driver.cluster().members()).hasSize(3);
    }

    @Test
    void aRoleCannotNameANodeOfANewLabButAnExistingNodeKeepsIt() throws IOException {
        succeed("down");
        var file = folder.resolve("lab.yaml");
        Files.writeString(file, Files.readString(file).replace("nodes: 3", "nodes: [a, b, leader]"));
        assertThat(labctl("up").err()).contains("'leader' cannot name a node");

        LabFolder.beside(file).record(new SharedLoopback(_ -> false).applyTo(LabFile.read(file)));
        succeed("up");

        assertThat(succeed("kill leader").err()).isEqualTo("leader: killed\n");
    }
}
