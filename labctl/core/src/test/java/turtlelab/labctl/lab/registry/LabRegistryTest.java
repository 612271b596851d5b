package turtlelab.labctl.lab.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;

class LabRegistryTest {
    @TempDir
    Path shared;

    @TempDir
    Path folder;

    private LabFolder recordedLab() {
        var state = new LabFolder(folder.resolve(".lab"));
        state.record(TestLabs.threeTurtles());
        return state;
    }

    @Test
    void aGrowingLabKeepsOneWorldReadableDescriptor() throws IOException {
        var state = recordedLab();
        var labRegistry = new LabRegistry(shared);
        labRegistry.update(state);
        state.record(TestLabs.threeTurtles().withNodes(5));
        labRegistry.update(state);
        labRegistry.update(state);
        assertThat(shared.toFile().list()).hasSize(1);
        var entry = labRegistry.labs().getFirst();
        assertThat(entry.descriptor().endpoints()).hasSize(5);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(entry.file())))
                .isEqualTo("rw-r--r--");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "[1", "{\"state\":3}"})
    void anInvalidDescriptorHidesNoLab(String text) throws IOException {
        Files.writeString(shared.resolve("turtlelab-1.card"), text);
        new LabRegistry(shared).update(recordedLab());
        assertThat(new LabRegistry(shared).labs()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://a.test:1", "http://127.0.0.999:1", "http://127.0.0.1:99999"})
    void anUntrustedDescriptorControlsNeitherTheTerminalNorTheNetwork(String url) {
        var labDescriptor = new LabDescriptor("/a\033[2J/.lab", "local", "etcd", List.of(url));
        assertThat(labDescriptor.home()).hasToString("/a?[2J");
        assertThat(labDescriptor.livesOnLoopback()).isFalse();
    }
}
