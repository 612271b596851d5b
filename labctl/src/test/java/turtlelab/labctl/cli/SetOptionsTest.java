package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

/** Tests that settings from {@code --set} reach the nodes and persist with the lab. */
class SetOptionsTest {

    private static final String SMALL = "ETCD_QUOTA_BACKEND_BYTES=\"16777216\"";
    private static final String LOUD = "ETCD_LOG_LEVEL=\"debug\"";

    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void writeLabFile() throws IOException {
        TestLabs.writeFile(folder, 3);
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    private void succeeds(String... args) {
        var call = labctl(args);
        assertThat(call.exitCode()).as(call.err()).isZero();
    }

    private String config(String node) {
        return labctl("config", node).out();
    }

    @Test
    void everyNodeIsSetAlsoOneThatComesLater() {
        succeeds("up", "--set", "quota-backend-bytes=16M", "--set", "turtle2:log-level=debug");
        assertThat(config("turtle1")).contains(SMALL).doesNotContain(LOUD);
        assertThat(config("turtle2")).contains(SMALL, LOUD);
        succeeds("kill", "turtle1");
        succeeds("up");
        assertThat(config("turtle1")).contains(SMALL);
        succeeds("replace", "turtle2");
        assertThat(config("turtle2")).contains(SMALL, LOUD);
        succeeds("add", "turtle4");
        assertThat(config("turtle4")).contains(SMALL).doesNotContain(LOUD);
    }

    @Test
    void upAndStatusShowIt() {
        var one = "turtle2:log-level=warn";
        var up = labctl("up", "--set", "quota-backend-bytes=16M", "--set", one);
        var line = "settings: quota-backend-bytes=16M turtle2:log-level=warn\n";
        assertThat(up.out()).contains(line);
        assertThat(labctl("status").out()).endsWith(line);
        assertThat(labctl("status", "--json").out()).contains("\"settings\" : {", "\"quota-backend-bytes\" : \"16M\"");
    }

    @Test
    void whatCannotBeSetIsRefusedBeforeAnythingIsMade() {
        assertRefused("there is no flag 'quota-byte'", "quota-byte=1");
        assertRefused("'lots' is invalid", "quota-backend-bytes=lots");
        assertRefused("data-dir is managed by the lab", "data-dir=/tmp/x");
        assertRefused("FLAG=VALUE", "quota-backend-bytes");
        assertRefused("no node 'turtle9'", "turtle9:log-level=debug");
        assertRefused("five times", "election-timeout=100ms");
        assertThat(driver.acts).isEmpty();
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    private void assertRefused(String why, String set) {
        var up = labctl("up", "--set", set);
        assertThat(up.exitCode()).isEqualTo(1);
        assertThat(up.err()).startsWith("labctl: ").contains(why);
    }

    @Test
    void flagsThatGoTogetherMayComeOneByOne() {
        succeeds("up", "--set", "heartbeat-interval=1s", "--set", "election-timeout=5s");
        assertThat(config("turtle3")).contains("ETCD_ELECTION_TIMEOUT=\"5000\"");
    }

    @Test
    void upRefersToRestartForAnExistingLab() {
        succeeds("up", "--set", "quota-backend-bytes=16M");
        succeeds("up", "--set", "quota-backend-bytes=16777216");
        var up = labctl("up", "--set", "quota-backend-bytes=1G");
        assertThat(up.exitCode()).isEqualTo(2);
        assertThat(up.err()).contains("`labctl restart --set quota-backend-bytes=1G`");
        assertThat(config("turtle1")).contains(SMALL);
    }

    @Test
    void restartReconfiguresAnExistingLab() {
        succeeds("up", "--set", "quota-backend-bytes=16M");
        succeeds("restart", "--set", "quota-backend-bytes=", "--set", "log-level=debug");
        assertThat(config("turtle3")).contains(LOUD).doesNotContain("QUOTA");
        assertThat(driver.acts.stream().filter("launch turtle3"::equals)).hasSize(2);
        assertThat(labctl("status").out()).endsWith("settings: log-level=debug\n");
    }

    @Test
    void restartOfSomeSetsThemAlone() {
        succeeds("up");
        succeeds("restart", "turtle2", "--set", "log-level=debug");
        assertThat(config("turtle2")).contains(LOUD);
        assertThat(config("turtle1")).doesNotContain(LOUD);
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void environmentVariablesAreReportedAsIgnored() {
        var environment = Map.of("ETCD_QUOTA_BACKEND_BYTES", "16777216");
        var up = LabctlRun.labctl(folder, driver, environment, "up");
        assertThat(up.err()).contains("use --set quota-backend-bytes=16777216");
        assertThat(config("turtle1")).doesNotContain("QUOTA");
    }

    @Test
    void aNumberAloneIsTheNumberOfNodes() {
        succeeds("up", "1");
        assertThat(driver.running()).hasSize(1);
        assertThat(labctl("up", "5").err()).contains("created with 1 nodes");
        assertThat(labctl("up", "4").err()).contains("4 nodes: use 1, 3, 5 or 7");
        assertThat(labctl("up", "3", "--nodes", "5").err()).contains("3 nodes or 5? Specify only one");
        assertThat(labctl("up", "turtle2").err()).contains("`labctl start turtle2`");
    }
}
