package turtlelab.drivers.api;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import turtlelab.common.base.LockFile;
import turtlelab.drivers.exec.LabException;

/**
 * A file in the lab's state directory that names the resources a driver has created for the lab. It
 * is written before they are created, and moves with the directory.
 */
public final class ResourceFile {

    private static final int ID_LENGTH = 8;

    private final Path file;

    /** Uses the given file, which need not exist. */
    public ResourceFile(Path file) {
        this.file = file.toAbsolutePath().normalize();
    }

    /** Returns a unique lab name that does not depend on the lab's directory. */
    public static String newName() {
        return "lab" + UUID.randomUUID().toString().substring(0, ID_LENGTH);
    }

    /**
     * The file's lines; empty if nothing was created. Also empty in a copied directory, whose
     * resources belong to the original lab.
     */
    public List<String> lines() {
        try {
            var lines = Files.readAllLines(file);
            if (belongsToOtherLab(lines)) {
                Files.delete(file); // delete now: the copy is undetectable once its paths are updated
                return List.of();
            }
            return lines;
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** The first line is the lab's unique name. */
    private boolean belongsToOtherLab(List<String> lines) throws IOException {
        var relocation = LabRelocation.of(file.resolveSibling(""));
        if (relocation.isEmpty()) {
            return false;
        }
        var others = relocation.get().original().resolve(file.getFileName());
        return Files.exists(others)
                && Files.readString(others)
                        .lines()
                        .findFirst()
                        .equals(lines.stream().findFirst());
    }

    /** Replaces the file atomically. */
    public void write(List<String> lines) {
        try {
            Files.write(sibling(".new"), lines, CREATE, WRITE, TRUNCATE_EXISTING, SYNC);
            Files.move(sibling(".new"), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the file; all resources it lists must have been removed. */
    public void delete() {
        try {
            Files.deleteIfExists(sibling(".new"));
            Files.deleteIfExists(file);
            Files.deleteIfExists(sibling(".lock"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs the action under a lock that excludes other threads and other labctl processes. */
    public void locked(Runnable work) {
        try {
            Files.createDirectories(file.getParent());
            try (var _ = LockFile.acquire(sibling(".lock"))) {
                work.run();
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private Path sibling(String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    private LabException unusable(IOException e) {
        return new LabException(LabException.Kind.CONFIGURATION, "cannot use %s: %s".formatted(file, e), e);
    }
}
