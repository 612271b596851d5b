package turtlelab.join.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Replaces a small file in one step: a reader finds the old text or the new one, also when the
 * writer is killed. Nothing is synced. The file's folder must be there.
 */
public final class WholeFile {
    private WholeFile() {}

    /** For one writer at a time; the file gets the usual rights. */
    public static void write(Path file, String text) {
        replace(file, file.resolveSibling(file.getFileName() + ".new"), text);
    }

    /** For any number of writers; only its owner can read the file. */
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
