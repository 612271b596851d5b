package turtlelab.common.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import turtlelab.common.host.HostFiles;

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
            var fresh = Files.createTempFile(folder, ".", ".new");
            HostFiles.restrictToOwner(fresh);
            replace(file, fresh, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void replace(Path file, Path fresh, String text) {
        try {
            try {
                HostFiles.replace(file, Files.writeString(fresh, text));
            } finally {
                Files.deleteIfExists(fresh);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
