package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;

class LabctlTest {

    @TempDir
    Path folder;

    private int port;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void writeLabFile() throws IOException {
        port = TestLabs.writeFile(folder, 3);
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    @Test
    void upStartsAllNodesAndPrintsTheirEndpoints() {
        var up = labctl("up");
        assertThat(up.err()).contains("turtle2: healthy");
        assertThat(up.exitCode()).isZero();
        assertThat(up.out())
                .contains("http://127.0.0.1:%d,http://127.0.0.1:%d,http://127.0.0.1:%d"
                        .formatted(port, port + 2, port + 4))
                .contains("etcdctl --endpoints http://127.0.0.1:" + port + ",", " endpoint health");
    }

    @Test
    void upCallsAClusterHealthyOnlyWithALeaderToName() {
        driver.questionsToElection.set(4);
        assertThat(labctl("up").out()).contains("turtle3 run etcd, turtle1 leads.");
    }

    @Test
    void aNodeThatTheClusterRunsWithoutIsShownWithTheFix() {
        labctl("up");
        labctl("kill", "turtle3");
        driver.cluster().drop("turtle3");
        var status = labctl("status");
        assertThat(status.exitCode()).isZero();
        assertThat(labctl("status", "turtle3").exitCode()).isEqualTo(5);
        assertThat(status.out())
                .containsPattern("turtle3 .* removed ")
                .contains("turtle3: it is not a member of the cluster", "fix: run `labctl replace turtle3`");

        assertThat(labctl("up").out()).contains("healthy: turtle1, turtle2 run etcd, turtle1 ");
    }

    @Test
    void upTwiceStartsNothingTwice() {
        labctl("up");
        var second = labctl("up");
        assertThat(second.exitCode()).isZero();
        assertThat(driver.acts).containsOnlyOnce("launch turtle1", "launch turtle2");
    }

    @Test
    void upAfterAKillStartsTheKilledNodeAlone() {
        labctl("up");
        labctl("kill", "turtle2");
        driver.acts.clear();
        assertThat(labctl("up").exitCode()).isZero();
        assertThat(driver.acts).contains("launch turtle2").doesNotContain("launch turtle1");
    }

    @Test
    void anotherNumberOfNodesAsksForDownFirst() {
        labctl("up");
        var up = labctl("up", "--nodes", "5");
        assertThat(up.exitCode()).isEqualTo(2);
        assertThat(up.err()).contains("created with 3 nodes").contains("labctl down");
    }

    @Test
    void anotherEngineAsksForDownFirst() {
        labctl("up");
        assertThat(labctl("status", "--engine", "turtled").exitCode()).isEqualTo(2);
    }

    @Test
    void laterEditsOfTheFileDoNotChangeAnExistingLab() throws IOException {
        labctl("up", "--nodes", "1");
        Files.writeString(folder.resolve("lab.yaml"), "broken: [");
        assertThat(labctl("status").out()).contains("turtle1").doesNotContain("turtle2");
        assertThat(labctl("down").exitCode()).isZero();
    }

    @Test
    void anEvenNumberOfNodesIsRefused() throws IOException {
        assertThat(labctl("up", "--nodes", "4").exitCode()).isEqualTo(1);
        TestLabs.writeFile(folder, 2);
        assertRefused(labctl("up"), "2 nodes in ");
    }

    @Test
    void anAbsurdNumberOfNodesIsRefused() throws IOException {
        TestLabs.writeFile(folder, 99);
        assertRefused(labctl("up"), "99 nodes in ");
        assertRefused(LabctlRun.labctl(folder, driver, Map.of("TURTLES", "4"), "up"), "TURTLES=4 in the");
    }

    private void assertRefused(LabctlRun up, String reason) {
        assertThat(up.exitCode()).isEqualTo(1);
        assertThat(up.err()).startsWith("labctl: " + reason).contains("1, 3, 5 or 7");
        assertThat(driver.acts).isEmpty();
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    @Test
    void aLabThatHasGrownToAnEvenNumberIsStillHealed() {
        var grown = TestLabs.onSharedAddress(4);
        new LabFolder(folder.resolve(".lab")).record(grown);
        assertThat(labctl("up").exitCode()).isZero();
        assertThat(driver.running()).hasSize(4);
    }

    @Test
    void statusShowsRoleTermAndIndexes() {
        labctl("up");
        driver.data("turtle1").appliedIndex = 10;
        var status = labctl("status");
        assertThat(status.exitCode()).isZero();
        assertThat(status.out().lines().toList().get(1))
                .matches("turtle1 +[0-9a-f]+ +leader +2 +11 +10 +healthy +[0-9]+ +50 MB");
    }

    @Test
    void statusOfALabWithADeadNodeExitsWithFive() {
        labctl("up");
        labctl("kill", "turtle3");
        var status = labctl("status", "--json");
        assertThat(status.exitCode()).isEqualTo(5);
        assertThat(status.out()).contains("\"health\" : \"stopped\"");
    }

    @Test
    void killTakesTheLeaderByThatName() {
        labctl("up");
        assertThat(labctl("kill", "leader").err()).contains("turtle1: killed");
        assertThat(driver.acts).contains("SIGKILL turtle1");
    }

    @Test
    void targetingTheLeaderWaitsForAnElection() {
        labctl("up");
        driver.questionsToElection.set(7);
        assertThat(labctl("kill", "leader").err()).contains("turtle1: killed");
    }

    @Test
    void aDriverThatCannotPauseIsNotAskedTo() {
        labctl("up");
        driver.capabilities.remove(DriverCapability.PAUSE);
        assertThat(labctl("pause", "turtle1").exitCode()).isEqualTo(2);
        assertThat(driver.acts).doesNotContain("SIGSTOP turtle1");
    }

    @Test
    void aPausedNodeIsShownAndResumes() {
        labctl("up");
        assertThat(labctl("pause", "turtle2").err()).isEqualTo("turtle2: paused\n");
        assertThat(labctl("pause", "turtle2").err()).isEqualTo("turtle2: paused already\n");
        assertThat(labctl("status").out()).contains("paused");
        assertThat(labctl("start", "turtle2").err()).contains("labctl resume turtle2");
        assertThat(labctl("resume", "turtle1", "turtle2").err())
                .isEqualTo("turtle1: was not paused\nturtle2: resumed\n");
        assertThat(labctl("status").exitCode()).isZero();
    }

    @Test
    void downStopsAndRemovesEverythingAlsoTwice() {
        labctl("up");
        assertThat(labctl("down").exitCode()).isZero();
        assertThat(driver.running()).isEmpty();
        assertThat(driver.acts).contains("destroy turtle1", "destroy turtle2", "destroy turtle3");
        assertThat(folder.resolve(".lab")).doesNotExist();
        assertThat(labctl("down").err()).contains("nothing to remove");
    }

    @Test
    void stopReportsDaemonsThatDoNotExit() {
        labctl("up");
        driver.ignoringSigterm.add("turtle2");
        var stop = labctl("stop", "--timeout", "3");
        assertThat(stop.exitCode()).isEqualTo(4);
        assertThat(stop.err()).contains("still running 3 s after SIGTERM: turtle2");
        assertThat(driver.running()).hasSize(1);
    }

    @Test
    void execEndsWithTheCommandsExitCode() {
        labctl("up");
        var exec = labctl("exec", "turtle3", "--", "ls", "-l", "--json");
        assertThat(exec.exitCode()).isEqualTo(42);
        assertThat(exec.out()).isEqualTo("ls -l --json turtle3\n");
    }

    @Test
    void logsOfSeveralNodesNameTheNode() {
        labctl("up");
        assertThat(labctl("logs").out()).contains("turtle1 | daemon: ").contains("turtle3 | ");
        assertThat(labctl("logs", "turtle1").out()).startsWith("daemon: ");
    }

    @Test
    void aCommandThatNeedsALabSaysHowToGetOne() {
        var status = labctl("status");
        assertThat(status.exitCode()).isEqualTo(1);
        assertThat(status.err()).contains("labctl up");
    }

    @Test
    void anUnknownNodeIsNamedWithThoseThatExist() {
        labctl("up");
        var kill = labctl("kill", "turtle9");
        assertThat(kill.exitCode()).isEqualTo(1);
        assertThat(kill.err()).contains("turtle9").contains("turtle1, turtle2, turtle3");
    }

    @Test
    void labOptionsMayPrecedeTheCommand() {
        labctl("up");
        var behind = labctl("config", "turtle1", "--driver", "local", "--engine=etcd");
        assertThat(behind.exitCode()).isZero();
        assertThat(labctl("--driver", "local", "--engine=etcd", "config", "turtle1"))
                .isEqualTo(behind);
        assertThat(labctl("--driver", "docker", "config", "turtle1").err()).contains("created with driver local");
        assertThat(labctl("--driver", "local", "quorum", "--members").err()).startsWith("labctl quorum: ");
    }

    @Test
    void aMissingCommandIsReported() {
        assertThat(labctl("--lab", "lab.yaml").err()).contains("labctl: no command");
        assertThat(labctl("--frob").err()).contains("labctl: no command");
    }

    @Test
    void everyCommandHasHelpWithAnExample() {
        var verbs = labctl("help", "--all").out().lines().filter(line -> line.matches("  [a-z]+ .*"));
        for (var verb : verbs.map(line -> line.strip().replaceFirst(" .*", "")).toList()) {
            var help = labctl("help", verb);
            assertThat(help.exitCode()).as(verb).isZero();
            assertThat(help.out().lines()).as(verb).allMatch(line -> line.length() <= 80);
            assertThat(help.out()).as(verb).contains("\n  labctl " + verb);
            if (!List.of("help", "ctl", "etcdutl").contains(verb)) { // they have their own help
                assertThat(labctl(verb, "--help").out()).isEqualTo(help.out());
            }
        }
    }
}
