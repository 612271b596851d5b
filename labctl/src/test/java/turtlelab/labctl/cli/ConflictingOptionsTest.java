package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;

/** Tests of options that contradict the existing lab. */
class ConflictingOptionsTest {
    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    private String refusalOf(String line) {
        new LabFolder(folder.resolve(".lab")).record(TestLabs.threeTurtles());
        var call = LabctlRun.labctl(folder, driver, line.split(" ", -1));
        assertThat(call.exitCode()).as(call.err()).isEqualTo(2);
        return call.err();
    }

    @ParameterizedTest
    @CsvSource({
        "status --driver docker, --driver",
        "logs --engine turtled, --engine",
        "certs show --driver docker, --driver",
        "doctor --nodes 5, the number of nodes",
        "down --driver docker, --driver"
    })
    void aCommandThatCreatesNoLabNeverAdvisesDeletion(String line, String option) {
        assertThat(refusalOf(line)).contains("leave out " + option).doesNotContain("labctl down");
    }

    @ParameterizedTest
    @ValueSource(strings = {"up --driver docker", "up --engine turtled", "up 5", "up --tls"})
    void upAlsoExplainsHowToMoveTheKeysToANewLab(String line) {
        assertThat(refusalOf(line)).containsSubsequence("leave out", "snapshot save", "`labctl down`", "--from");
    }
}
