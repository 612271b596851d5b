package turtlelab.common.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Atomic replacement of a small file: a reader sees the old or the new content, even if the writer
 * is killed. Nothing is synced. The parent directory must exist.
 */
public final class AtomicFile {
    private AtomicFile() {}

    /** Writes with default permissions; for one writer at a time. */
    public static void write(Path file, String text) {
        replace(file, file.resolveSibling(file.getFileName() + ".new"), text);
    }

    /** Writes with owner-only permissions; safe for concurrent writers. */
    public static void writePrivately(Path file, String text) {
        try {
            var folder = file.toAbsolutePath().resolveSibling("");
            replace(file, Files.createTempFile(folder, ".", ".new"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void replace(Path file, Path fresh, String text) {
        try {
            try {
                Files.move(Files.writeString(fresh, text), file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(fresh);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
