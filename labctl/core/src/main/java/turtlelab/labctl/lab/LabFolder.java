package turtlelab.labctl.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Json;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;

/**
 * The state directory {@code .lab} beside {@code lab.yaml}. Everything that labctl creates is
 * stored or recorded there, and it touches nothing else. The lab is recorded before anything is
 * created, so that {@code down} finds everything even if labctl was killed midway.
 */
public final class LabFolder {

    /** The folder's name. */
    public static final String NAME = ".lab";

    private static final String SEAT_PREFIX = NAME + "-";
    private static final String SHORT_LIVED = "short-lived";
    private static final String CREATED = "created";
    private static final String EMPTIED = "emptied";
    private static final String HIDES_CAUSES = "hides-causes";

    private final Path path;

    public LabFolder(Path path) {
        this.path = path.toAbsolutePath().normalize();
    }

    /** The state directory beside this lab file. */
    public static LabFolder beside(Path labFile) {
        return new LabFolder(labFile.toAbsolutePath().resolveSibling(NAME));
    }

    /** The same for a seat, if one is selected: {@code .lab-3}. */
    public static LabFolder beside(Path labFile, Optional<Seat> seat) {
        var name = seat.map(it -> SEAT_PREFIX + it).orElse(NAME);
        return new LabFolder(labFile.toAbsolutePath().resolveSibling(name));
    }

    /** Sets up the JSON reader for the responses of nodes ahead of its first use. */
    public static void preload() {
        var _ = Json.read("{}");
    }

    /** The seat whose folder this is. */
    public Optional<Seat> seat() {
        var name = String.valueOf(path.getFileName());
        return name.startsWith(SEAT_PREFIX) ? Seat.parse(name.substring(SEAT_PREFIX.length())) : Optional.empty();
    }

    /** Whether the lab is known to be gone; false if the directory is unreadable. */
    public boolean isGone() {
        return Files.notExists(record());
    }

    public Path path() {
        return path;
    }

    /** Whether the directory exists, with or without a lab. */
    public boolean exists() {
        return Files.exists(path);
    }

    /** Whether a lab was created here and not destroyed. */
    public boolean isRecorded() {
        return Files.exists(record());
    }

    /** The recorded lab, with the options it was created with; empty if there is none. */
    public Optional<LabSpec> recorded() {
        if (!isRecorded()) {
            return Optional.empty();
        }
        try {
            return Optional.of(LabRecord.parse(Files.readString(record())));
        } catch (IOException | IllegalArgumentException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION,
                    "%s is damaged: stop the lab's processes and remove %s".formatted(record(), path),
                    e);
        }
    }

    /** Records that this lab exists here or is about to be created. */
    public void record(LabSpec lab) {
        try {
            Files.createDirectories(path);
            AtomicFile.write(record(), LabRecord.format(lab));
            Files.deleteIfExists(saved().resolve(EMPTIED));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Saves the log of a node that is being removed, for the lifetime of the lab.
     *
     * @return the saved file
     */
    public Path saveLog(String node, List<String> lines) {
        try {
            var file = Files.createDirectories(saved()).resolve(node + ".log");
            return Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The place for the data of a node that has left the lab. It stays for the lifetime of the lab. */
    public Path removedData(String node) {
        return saved().resolve(node + ".removed");
    }

    /** Deletes the line saved under this name, if there is one. */
    public void forget(String name) {
        FileTree.remove(saved().resolve(name));
    }

    /** Saves a named one-line value for the lifetime of the lab. */
    public void save(String name, String line) {
        try {
            Files.writeString(Files.createDirectories(saved()).resolve(name), line + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The line saved under this name. */
    public Optional<String> saved(String name) {
        try {
            return Files.readString(saved().resolve(name)).lines().findFirst();
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Marks the lab as made for one test or exercise, until it is destroyed. */
    public void markShortLived() {
        save(SHORT_LIVED, "true");
        save(CREATED, Instant.now().toString());
    }

    /** Marks the lab of a lesson in which the participant is to find the cause of a symptom, and its repair. */
    public void hideCauses() {
        save(HIDES_CAUSES, "true");
    }

    public boolean hidesCauses() {
        return saved(HIDES_CAUSES).isPresent();
    }

    /** Tells a short-lived lab from the one that it has just replaced; empty for other labs. */
    public Optional<String> creationTime() {
        return saved(CREATED);
    }

    boolean isShortLived() {
        return saved(SHORT_LIVED).isPresent();
    }

    /** Deletes the lab's state but keeps its record, so that {@code down} still finds its processes. */
    public void empty() {
        FileTree.remove(saved());
        save(EMPTIED, "true");
        FileTree.remove(certificates());
    }

    /** Whether the lab was emptied, and its successor has not been recorded yet. */
    public boolean isEmptied() {
        return saved(EMPTIED).isPresent();
    }

    /** Deletes the lab's state; its nodes must have been removed. */
    public void clear() {
        FileTree.remove(saved());
        FileTree.remove(certificates());
        try {
            Files.deleteIfExists(record());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        FileTree.remove(saved()); // a running view may have recreated its event log
        removeIfEmpty();
    }

    /** Removes the directory if it is empty. */
    public void removeIfEmpty() {
        try {
            try (var left = Files.list(path)) {
                if (left.findAny().isPresent()) {
                    return; // not ours
                }
            }
            Files.delete(path);
        } catch (NoSuchFileException _) {
            return; // it was never there
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path certificates() {
        return path.resolve("certs");
    }

    /** The folder for the logs of the room and the view. It is beside this one, since both outlive a lab. */
    public Path serverLogs() {
        return path.resolveSibling(path.getFileName() + "-logs");
    }

    /** The event log of the view, kept for the lifetime of the lab. */
    public Path eventLog() {
        return saved().resolve("view.jsonl");
    }

    /** What the view has recorded for a replay. */
    public Path recording() {
        return saved().resolve("recording.jsonl");
    }

    /** The operations of labctl on the lab, for a running check. */
    Path operations() {
        return saved().resolve("operations");
    }

    /** The moves made in a challenge. */
    public Path moves() {
        return saved().resolve("moves.jsonl");
    }

    private Path saved() {
        return path.resolve("kept");
    }

    private Path record() {
        return path.resolve("lab.json");
    }
}
