package turtlelab.labctl.cli.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

/** {@code labctl config}: one node or all. */
class ConfigCommandTest {

    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void writeLabFile() throws IOException {
        TestLabs.writeFile(folder, TestLabs.nodes(3));
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    @Test
    void eachFormatHasWhatEtcdNeedsToBeTheSameNode() {
        assertThat(labctl("config", "turtle1", "--format", "env").out())
                .isEqualTo(labctl("config", "turtle1").out() + "ETCD_ENABLE_V2=\"true\"\n");
        assertThat(labctl("config", "turtle1", "--format", "yaml").out())
                .contains("name: \"turtle1\"\n", "enable-v2: true\n");
        assertThat(labctl("config", "turtle1", "--format", "flags").out())
                .contains(" --name=turtle1 ", " --enable-v2=true");
    }

    @Test
    void configWithoutANodeShowsAll() {
        var all = labctl("config");
        assertThat(all.exitCode()).isZero();
        assertThat(all.out()).startsWith("# turtle1\n").contains("\n# turtle3\n");
        assertThat(all.out()).contains(labctl("config", "turtle2").out());
    }
}
