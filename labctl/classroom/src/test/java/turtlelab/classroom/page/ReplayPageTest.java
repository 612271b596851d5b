package turtlelab.classroom.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.classroom.journal.RunRecording;
import turtlelab.classroom.state.ViewFixtures;

class ReplayPageTest {
    private static final String MARKUP = "</script><img src=x onerror=alert(1)><!--";

    @TempDir
    Path folder;

    @Test
    void aRecordedKeyStaysDataAndTheFileNamesNoOtherResource() throws IOException {
        var file = folder.resolve("recording");
        try (var recording = new RunRecording(() -> file)) {
            recording.add(
                    new TimedEvent(1, new LabEvent.Key(2, MARKUP, Optional.of(MARKUP), false)), ViewFixtures.after());
        }

        var html = ReplayPage.render(RunRecording.read(file));

        assertThat(html)
                .contains("\\u003c/script>\\u003cimg", "\"type\":\"lab\"", "default-src 'none'")
                .doesNotContain("<img", "<!--", "href=");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void aDeletedRecordingBeginsAgainWithTheState() throws IOException {
        var file = folder.resolve("recording");
        try (var recording = new RunRecording(() -> file)) {
            recording.add(new TimedEvent(1, new LabEvent.Caption("first")), ViewFixtures.after());
            Files.delete(file);
            recording.add(new TimedEvent(2, new LabEvent.Caption("second")), ViewFixtures.after());
        }

        assertThat(RunRecording.read(file))
                .map(TimedEvent::event)
                .containsAll(ViewFixtures.healthy(3))
                .endsWith(new LabEvent.Caption("second"))
                .doesNotContain(new LabEvent.Caption("first"));
    }
}
