package turtlelab.labctl.motion;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.join.text.WholeFile;

class FolderBellTest {
    private final Semaphore rings = new Semaphore(0);

    @TempDir Path lab;

    @Test
    void aFileThatIsReplacedInAFolderThatCameLaterRings() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var bell = threads.submit(() -> follow(lab));
            try {
                assertThat(hasRung()).as("at its start").isTrue();
                var warden = Files.createDirectory(lab.resolve("warden.d"));
                assertThat(hasRung()).as("for the folder").isTrue();
                WholeFile.write(warden.resolve("faults.json"), "{}");
                assertThat(hasRung()).as("for the file").isTrue();
            } finally {
                bell.cancel(true);
            }
        }
    }

    @Test
    void aBellThatCannotListenRingsAndEnds() throws InterruptedException {
        var _ = follow(lab.resolve("gone"));
        assertThat(rings.availablePermits()).isOne();
    }

    private boolean follow(Path folder) throws InterruptedException {
        new FolderBell(folder, rings::release).follow(_ -> {});
        return true;
    }

    private boolean hasRung() throws InterruptedException {
        return rings.tryAcquire(30, TimeUnit.SECONDS);
    }
}
