package turtlelab.labctl.lab.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.lab.Engine;

/** Tests the memory check with a fake {@code /proc}. */
class ResourceCheckTest {

    @TempDir
    Path folder;

    private Diagnostic memory(int totalMegabytes, int freeMegabytes, String heap) throws IOException {
        Files.writeString(
                folder.resolve("meminfo"),
                "MemTotal: %d kB%nMemAvailable: %d kB%nSwapTotal: 0 kB%nSwapFree: 0 kB%n"
                        .formatted(totalMegabytes * 1024, freeMegabytes * 1024));
        return new ResourceCheck(Engine.TURTLED, heap, folder, folder).memory(3, 3);
    }

    @Test
    void heapsThatTogetherAreLargerThanTheMachineAreAProblem() throws IOException {
        var memory = memory(8000, 7000, "4g");
        assertThat(memory.isProblem()).isTrue();
        assertThat(memory.what()).isEqualTo("memory: 3 heaps of 4g are more than this machine has, 7.8 GB");
        assertThat(memory.fix()).contains("a smaller heap in lab.yaml");
        assertThat(memory(8000, 7000, "999999999999999999999g").isProblem()).isTrue();
    }

    @Test
    void theStartupMemoryOfAllNodesMustBeFree() throws IOException {
        assertThat(memory(8000, 400, "256m").isProblem()).isTrue();
        assertThat(memory(8000, 400, "256m").fix()).contains("close other programs");
    }

    @Test
    void aSmallMachineIsGoodEnoughForASmallLab() throws IOException {
        assertThat(memory(980, 800, "256m").level()).isEqualTo(Diagnostic.Level.NOTE);
        assertThat(memory(4000, 2000, "256m").level()).isEqualTo(Diagnostic.Level.OK);
    }

    @Test
    void aSystemWithoutProcIsNotGuessedAbout() {
        var none = folder.resolve("none");
        var memory = new ResourceCheck(Engine.TURTLED, "256m", folder, none).memory(3, 3);
        assertThat(memory.level()).isEqualTo(Diagnostic.Level.NOTE);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aVolumeOfUnknownSizeIsOnlyNoted() {
        var disk = new ResourceCheck(Engine.TURTLED, "256m", Path.of("/proc")).disk(3);

        assertThat(disk.level()).isEqualTo(Diagnostic.Level.NOTE);
        assertThat(disk.what()).contains("free space unknown");
    }
}
