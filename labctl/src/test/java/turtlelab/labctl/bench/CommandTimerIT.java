package turtlelab.labctl.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandTimerIT {
    @TempDir
    Path folder;

    @Test
    void theJvmsLogSplitsACommandIntoPhases() {
        var log = "[1090ms][70ms ] Genesis, 0.01 secs\n[1205ms][185ms] Create VM, 0.18 secs\n";

        assertThat(CommandTimer.Phases.of(1000, log, 1500)).isEqualTo(new CommandTimer.Phases(20, 185, 295));
    }

    @Test
    void aFailedCommandIsAnErrorAndNotAMeasurement() {
        var timer = new CommandTimer(folder, Set.of());

        assertThatThrownBy(() -> timer.millis(Path.of("/bin/sh"), "-c false", 0))
                .hasMessageContaining("exited with 1");
    }
}
