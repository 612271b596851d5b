package turtlelab.labctl.lesson;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import turtlelab.classroom.lesson.progress.Progress;
import turtlelab.labctl.lab.LabFolder;

/**
 * What is remembered of one learner: the folder {@code .lab-lessons} beside the lab's own ({@code
 * .lab-3-lessons} for a seat), which outlives {@code down}. Several processes may use it at once.
 */
public final class Desk {
    private static final JsonMapper JSON = new JsonMapper();

    private final Path path;

    public Desk(LabFolder folder) {
        path = folder.path().resolveSibling(folder.path().getFileName() + "-lessons");
    }

    /** Where the learner is; empty when no lesson runs. Asks no node. */
    public Optional<Progress> progress() {
        try {
            var text = read("progress.json");
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(JSON.readValue(text.get(), Progress.class));
        } catch (JsonProcessingException _) {
            return Optional.empty(); // `lesson start` writes it anew
        }
    }

    /** What the teacher has said, until the learner has gone on after reading it. */
    public Optional<String> notice() {
        return read("notice");
    }

    /** Leaves the teacher's message, in place of an earlier one. */
    public void setNotice(String text) {
        write("notice", text);
    }

    private Optional<String> read(String name) {
        try {
            return Optional.of(Files.readString(path.resolve(name)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String name, String text) {
        try {
            var fresh = Files.createTempFile(Files.createDirectories(path), name, ".new");
            Files.move(
                    Files.writeString(fresh, text),
                    path.resolve(name),
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
