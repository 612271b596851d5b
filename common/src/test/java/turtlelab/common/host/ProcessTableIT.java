package turtlelab.common.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessTableIT {

    private static final String STAT = "42 (etcd) S 1 42 42 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 9 0 777123 1000 50";

    @TempDir
    Path proc;

    /** As with a process that is killed meanwhile, the file can be opened but not read. */
    @Test
    void aProcessThatExitsDuringTheReadOnlyLacksItsRss() throws IOException {
        Files.createDirectories(proc.resolve("42/status"));
        Files.createDirectories(proc.resolve("self"));
        Files.writeString(proc.resolve("self/stat"), STAT);
        Files.writeString(proc.resolve("42/stat"), STAT);
        var found =
                new ProcessTable(proc).find(new ProcessIdentity(42, 777_123)).orElseThrow();
        assertThat(found.residentBytes()).isZero();
    }

    @Test
    void withoutProcAPausedProcessAndItsMemoryAreSeen() throws Exception {
        assumeTrue(ProgramSearch.of(System.getenv()).find("ps").isPresent(), "no ps");
        var table = new ProcessTable(proc);
        var process = new ProcessBuilder("/bin/sh", "-c", "kill -STOP $$").start();
        try {
            var identity = table.lookup(process.pid()).orElseThrow().identity();
            eventually("the process is paused", () -> table.find(identity).orElseThrow(), it -> it.paused());
            assertThat(table.find(identity).orElseThrow().residentBytes()).isPositive();
        } finally {
            process.destroyForcibly();
        }
    }

    /** The links that would answer lead elsewhere here, which is how Java 26 sees links that do not exist. */
    @Test
    void withoutProcAProcessIsTakenToRunInItsFolder(@TempDir Path home) throws IOException {
        Files.createDirectories(proc.resolve("42/cwd"));
        assertThat(new ProcessTable(proc).runsIn(42, home, home.resolve("log"))).isTrue();
    }
}
