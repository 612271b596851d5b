package turtlelab.classroom.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.lab.SharedFile;

/**
 * A file that tells a view which step is being set up. The stored progress cannot, because a retry or an undo passes
 * through the earlier steps.
 */
public record SetupMarker(Path file) {

    /**
     * A setup that is under way.
     *
     * @param pid of the labctl that performs it, so that a killed one leaves no marker in force
     * @param shown the progress to display meanwhile
     */
    public record Setup(long pid, LessonProgress shown, String line) {}

    /** The duration of a setup. */
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    /** Marks a setup, unless another process is still performing one. */
    public Scope begin(LessonProgress shown) {
        if (read().isPresent()) {
            return () -> {};
        }
        write(new Setup(ProcessHandle.current().pid(), shown, "Setting up this step …"));
        return () -> FileTree.remove(file);
    }

    public void showProgress(String line) {
        read().ifPresent(it -> write(new Setup(it.pid(), it.shown(), line)));
    }

    public Optional<Setup> read() {
        var text = SharedFile.read(file);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(ObservationLog.JSON.readValue(text.get(), Setup.class))
                    .filter(it -> ProcessHandle.of(it.pid()).isPresent());
        } catch (JsonProcessingException _) { // the next setup writes it anew
            return Optional.empty();
        }
    }

    private void write(Setup setup) {
        try {
            Files.createDirectories(file.resolveSibling(""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        AtomicFile.writePrivately(file, ObservationLog.JSON.valueToTree(setup).toString());
    }
}
