package turtlelab.classroom.view.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

class LabFileScannerTest {
    @Test
    void aPauseAndANewNoticeAreNoticedOnceAndALogLineIsNot(@TempDir Path folder) throws IOException {
        var lab = LiveLab.on(LabFile.defaults().withNodes(1), new LabFolder(folder.resolve(".lab")));
        Files.createDirectories(lab.faultDaemon().path());
        var log = Files.createFile(
                Files.createDirectory(lab.folder().path().resolve("turtle1")).resolve("turtle1.log"));
        var clock = lab.faultDaemon().clock();
        var store = new ProgressStore(lab.folder());
        var scanner = new LabFileScanner(store.listChangingFiles());
        var _ = scanner.scan(Optional.of(lab));

        Files.writeString(log, "a line");
        assertThat(scanner.scan(Optional.of(lab))).isFalse();
        clock.set(ClockSpeed.HAND, Duration.ZERO);
        assertThat(scanner.scan(Optional.of(lab))).isTrue();
        store.setNotice("Lunch");
        assertThat(scanner.scan(Optional.of(lab))).isTrue();
        assertThat(scanner.scan(Optional.of(lab))).isFalse();
    }
}
