package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.fixture.LabctlRun;

/** Tests that simulate a full disk with links to {@code /dev/full}. */
@EnabledOnOs(OS.LINUX)
class FullDiskIT {

    private static final Path FULL = Path.of("/dev/full");
    private static final String LAB = """
            engine: etcd
            nodes:
              - { name: turtle1, local: %1$s.2, vm: 10.0.0.2 }
              - { name: turtle2, local: %1$s.3, vm: 10.0.0.3 }
              - { name: turtle3, local: %1$s.4, vm: 10.0.0.4 }
            """;

    @TempDir
    Path folder;

    private Path state;

    @BeforeEach
    void writeLabFile() throws IOException {
        Files.writeString(
                folder.resolve("lab.yaml"), LAB.formatted(TestNetwork.allocate().prefix()));
        state = Files.createDirectory(folder.resolve(".lab"));
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, new LocalDriver(state), args);
    }

    private static void assertReported(LabctlRun up) {
        assertThat(up.exitCode()).isEqualTo(4);
        assertThat(up.err())
                .contains("labctl: the disk is full (")
                .contains("df -h")
                .doesNotContain("at turtlelab");
    }

    @Test
    void aLabThatCannotBeRecordedIsNotCreated() throws IOException {
        var record = Files.createSymbolicLink(state.resolve("lab.json.new"), FULL);
        assertReported(labctl("up"));
        assertThat(state.resolve("turtle1")).doesNotExist();
        assertThat(record).as("the half-written file").doesNotExist();
    }

    @Test
    void aNodeThatCannotBeProvisionedLetsNoneStartAndDownRemovesTheOthers() throws IOException {
        var node = Files.createDirectory(state.resolve("turtle2"));
        Files.createSymbolicLink(node.resolve("turtled.conf.new"), FULL);
        assertReported(labctl("up"));
        assertThat(state.resolve("turtle1/provisioned")).exists();
        assertThat(state.resolve("turtle1/pid")).doesNotExist();
        assertThat(labctl("start").err()).contains("not provisioned yet: turtle2");
        assertThat(labctl("down").exitCode()).isZero();
        assertThat(state).doesNotExist();
    }
}
