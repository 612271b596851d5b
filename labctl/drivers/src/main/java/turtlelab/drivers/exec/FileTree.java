package turtlelab.drivers.exec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;

/** Recursive deletion of a directory. */
public final class FileTree {
    private static final int MAX_ATTEMPTS = 5;

    private FileTree() {}

    /**
     * Deletes the directory if it exists, without following links. Tolerates concurrent changes,
     * such as those a view makes while its lab is removed.
     */
    public static void remove(Path folder) {
        for (int tries = 1; Files.exists(folder); tries++) {
            try {
                removeOnce(folder);
                return;
            } catch (UncheckedIOException e) {
                if (tries == MAX_ATTEMPTS || !isConcurrentChange(e)) {
                    throw e;
                }
            }
        }
    }

    private static boolean isConcurrentChange(UncheckedIOException failure) {
        return failure.getCause() instanceof DirectoryNotEmptyException
                || failure.getCause() instanceof NoSuchFileException;
    }

    private static void removeOnce(Path folder) {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes everything in the directory except these entries. */
    public static void removeAllBut(Path folder, Set<Path> kept) {
        try (var entries = Files.list(folder)) {
            entries.filter(it -> !kept.contains(it)).toList().forEach(FileTree::remove);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
