package turtlelab.labctl.cli.view;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import turtlelab.classroom.journal.RunRecording;
import turtlelab.classroom.page.ReplayPage;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.classroom.view.ViewSession;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;

/** The writer of {@code labctl view --export}. */
record ReplayExporter(LabOptions options) {
    /** Writes the recording, after adding to it for this long. */
    void export(Path name, Optional<Duration> length) throws InterruptedException {
        var file = options.session().folder().resolve(name);
        var err = options.session().streams().err();
        if (!Files.isDirectory(file.resolveSibling("")) || Files.isDirectory(file)) {
            throw OptionValues.invalid("--export %s: name a file in an existing folder".formatted(name));
        }
        if (length.isPresent()) {
            err.printf("Recording for %d s …%n", length.get().toSeconds());
            record(length);
        }
        try {
            var events = RunRecording.read(ProgressStore.recordingOf(options.folder()));
            if (events.isEmpty()) {
                throw LabException.refused("nothing is recorded:"
                        + " keep `labctl view` running while you work, or add --for 1m to record now");
            }
            AtomicFile.write(file, ReplayPage.render(events));
            err.printf("%s holds the run. It opens in any browser, without a network.%n", name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void record(Optional<Duration> length) throws InterruptedException {
        try (var view = new ViewSession(options.workspace(), length)) {
            view.begin();
            for (long last = 0; !view.isOver(); ) {
                last = view.journal().poll(last).last(); // logs are followed only for a reader
            }
        }
    }
}
