package turtlelab.labctl.cli.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

class QuorumCommandTest {

    @TempDir
    Path folder;

    private final RecordingDriver driver = new RecordingDriver();

    @AfterEach
    void end() {
        driver.close();
    }

    private LabctlRun quorum(String... args) {
        var all = new String[args.length + 1];
        all[0] = "quorum";
        System.arraycopy(args, 0, all, 1, args.length);
        return LabctlRun.labctl(folder, driver, all);
    }

    @Test
    void anUnsafeAdditionIsExplained() {
        var labctlRun = quorum("--members", "5", "--down", "2", "--add", "1");
        assertThat(labctlRun.exitCode()).isEqualTo(2);
        assertThat(labctlRun.out())
                .contains("5 voters need 3 for a quorum; 3 are voting: writes go on, 0 more")
                .contains("add a voter: NOT safe.")
                .contains("6 voters need 4; if it never starts 3 are voting")
                .contains("instead: bring a dead member back");
    }

    @Test
    void programsGetTheVerdictAsJson() {
        var labctlRun = quorum("--members", "5", "--down", "2", "--add", "1", "--json");
        assertThat(labctlRun.exitCode()).isEqualTo(2);
        assertThat(labctlRun.out())
                .startsWith("{\"lines\":[\"5 voters need 3 for a quorum;")
                .endsWith("\"allowed\":false}\n");
    }

    @Test
    void replacingADeadMemberIsSafeInTheRightOrder() {
        var labctlRun = quorum("--members", "3", "--down", "1", "--remove-dead", "1", "--add", "1");
        assertThat(labctlRun.exitCode()).isZero();
        assertThat(labctlRun.out()).contains("remove a dead member: safe.", "add a voter: safe.");
    }

    @Test
    void oneBecomesTwoWithAWarning() {
        var labctlRun = quorum("--members", "1", "--add", "1");
        assertThat(labctlRun.exitCode()).isZero();
        assertThat(labctlRun.out()).contains("warning: one member becomes two: writes stop");
    }

    @Test
    void impossibleNumbersAreRefusedWithTheRightOnes() {
        assertThat(quorum("--members", "3", "--down", "4").err()).contains("--down: use 0 to 3");
        assertThat(quorum("--members", "0").exitCode()).isEqualTo(1);
        assertThat(quorum().err()).contains("--members");
    }

    private LabctlRun whatIf(String... args) {
        var all = new ArrayList<>(List.of("what-if"));
        all.addAll(List.of(args));
        return LabctlRun.labctl(folder, driver, all.toArray(String[]::new));
    }

    @Test
    void whatIfAsksTheLiveCluster() throws IOException {
        assertThat(whatIf("kill", "turtle2").err()).contains("no lab exists");
        TestLabs.writeFile(folder, 3);
        assertThat(LabctlRun.labctl(folder, driver, "up").exitCode()).isZero();
        assertThat(whatIf("kill", "turtle2", "turtle2").out()).startsWith("kill turtle2: safe.");
        var one = whatIf("kill", "turtle2");
        assertThat(one.exitCode()).as(one.err()).isZero();
        assertThat(one.out())
                .contains("kill turtle2: safe. 3 voters need 2 for a quorum; 3 are voting.")
                .contains("warning: no further failure is tolerated then");
        var two = whatIf("kill", "turtle2", "leader");
        assertThat(two.exitCode()).isEqualTo(2);
        assertThat(two.out())
                .contains("NOT safe", "Afterwards 1 is: writes would stop.")
                .contains("instead: stop 1 at a time");
        assertThat(whatIf("remove", "turtle2").exitCode()).isZero();
        assertThat(whatIf("add", "--learner").out()).contains("A learner does not vote, so the quorum is unchanged.");
        assertThat(whatIf("kill", "turtle9").err())
                .contains("no member 'turtle9'; its members are turtle1, turtle2, turtle3");
        assertThat(whatIf("kill").exitCode()).isEqualTo(1);
    }
}
