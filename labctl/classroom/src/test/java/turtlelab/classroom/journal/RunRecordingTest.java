package turtlelab.classroom.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.classroom.state.ViewFixtures;

/** A replay needs the end of a lab, or it shows the next lab's setup under the verdict on the old one. */
class RunRecordingTest {
    private static final TimedEvent FIRST = new TimedEvent(0, new LabEvent.Caption("first"));
    private static final TimedEvent END = new TimedEvent(60_000, new LabEvent.Lab("", "", List.of()));

    @TempDir
    Path folder;

    /** The view interrupts a lab's sources just before it reports the end, and an interrupted write closes the file. */
    @Test
    void theEndOfALabIsRecordedAfterAnInterruptedWrite() throws IOException {
        var file = folder.resolve("recording");
        try (var recording = new RunRecording(() -> file)) {
            recording.add(FIRST, ViewFixtures.after());
            Thread.currentThread().interrupt();
            recording.add(new TimedEvent(END.at(), new LabEvent.Caption("interrupted")), ViewFixtures.after());
            assertThat(Thread.interrupted()).isTrue();

            recording.add(END, ViewFixtures.after(END.event()));
        }

        assertThat(RunRecording.read(file)).contains(FIRST).endsWith(END);
    }

    @Test
    void theEndOfALabIsRecordedByAViewThatTakesOverFromAnother() throws IOException {
        var file = folder.resolve("recording");
        try (var earlier = new RunRecording(() -> file)) {
            earlier.add(FIRST, ViewFixtures.after());
        }
        try (var later = new RunRecording(() -> file)) {
            later.add(END, ViewFixtures.after(END.event()));
        }

        assertThat(RunRecording.read(file)).contains(FIRST).endsWith(END);
    }

    @Test
    void theEndOfALabDoesNotCreateTheFileThatWasDeletedWithIt() throws IOException {
        var file = folder.resolve("recording");
        try (var recording = new RunRecording(() -> file)) {
            recording.add(FIRST, ViewFixtures.after());
            Files.delete(file);

            recording.add(END, ViewFixtures.after(END.event()));
        }

        assertThat(file).doesNotExist();
    }
}
