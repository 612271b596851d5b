package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/** Several labs on one machine. */
@UsesFixedAddresses
class SeatArgumentsIT {
    @TempDir
    Path folder;

    @TempDir
    Path elsewhere;

    @TempDir
    Path shared;

    @AutoClose
    private final RecordingDriver first = new RecordingDriver();

    @AutoClose
    private final RecordingDriver second = new RecordingDriver();

    private final Map<String, String> environment = new HashMap<>();

    private LabctlRun labctl(Path here, RecordingDriver driver, String line) {
        environment.put("LAB_ROSTER", shared.toString());
        return LabctlRun.labctl(here, driver, environment, line.split(" ", -1));
    }

    private LabctlRun labctl(String line) {
        return labctl(folder, first, line);
    }

    @Test
    void twoSeatsInOneFolderAreTwoLabs() {
        assertThat(labctl("up --engine etcd --seat 91").out()).contains("http://127.1.91.2:2379", "export LAB_SEAT=91");
        assertThat(labctl(folder, second, "--seat=92 up 1 --engine etcd").exitCode())
                .isZero();
        labctl("kill turtle3 --seat 91");
        assertThat(labctl("labs").out())
                .containsPattern("91 .* 2 of 3 +etcd +local +127.1.91.2:2379 +" + folder)
                .containsPattern("92 .* 1 of 1 ");
        labctl("down --seat 91");
        assertThat(labctl("labs --json").out()).contains("\"seat\" : 92").doesNotContain("127.1.91");
        labctl(folder, second, "down --seat 92");
        assertThat(shared).isEmptyDirectory();
        assertThat(labctl("labs").err()).startsWith("No lab exists on this machine");
    }

    @Test
    void downWithoutASeatRemovesNoSeatsLab() {
        labctl("up --engine etcd --seat 91");
        assertThat(labctl("down").err()).contains("nothing to remove", "Seats with a lab here: 91");
        assertThat(labctl("status").err()).contains("export LAB_SEAT=N");
        assertThat(labctl("status --seat 91").exitCode()).isZero();
    }

    @Test
    void aStoppedLabKeepsItsSeatUntilItsFolderIsGone() {
        labctl("up --engine etcd --seat 91");
        labctl("stop --seat 91");
        var refused = labctl(elsewhere, second, "up --engine etcd --seat 91");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("seat 91 is taken", folder + ": take --seat 1;");
        FileTree.remove(folder.resolve(".lab-91"));
        assertThat(labctl(elsewhere, second, "up --engine etcd --seat 91").exitCode())
                .isZero();
    }

    @Test
    void theFlagOverridesTheEnvironment() {
        environment.put("LAB_SEAT", "93");
        assertThat(labctl("config turtle1").out()).contains("127.1.93.2");
        assertThat(labctl("config turtle1 --seat 94").out()).contains("127.1.94.2");
    }

    @Test
    void servicesMoveToTheSeat() {
        assertThat(labctl("dns serve --seat 7 --help").out()).contains("127.1.7.1:5353");
        assertThat(labctl("discovery new --seat 7 --help").out().replaceAll("\\s", ""))
                .contains("http://127.1.7.1:8087");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--seat", "--seat 0", "--seat 100", "--seat=../x"})
    void anInvalidSeatIsRefused(String args) {
        var status = labctl("status " + args);
        assertThat(status.exitCode()).isEqualTo(1);
        assertThat(status.err()).contains("use a number from 1 to 99");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec turtle1 echo --seat x", "exec turtle1 -- --seat x"})
    void theArgumentsOfAnotherProgramAreLeftAlone(String line) {
        assertThat(labctl(line).err()).contains("no lab exists");
    }

    @Test
    void machinesHaveNoSeats() {
        assertThat(labctl("up --driver vagrant --seat 3").err()).contains("has no seats", "LAB_NET");
    }
}
