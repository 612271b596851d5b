package turtlelab.drivers.exec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Recursive deletion of a directory.
 */
public final class Tree {
    private static final int TRIES = 5;

    private Tree() {}

    /**
 * Deletes the directory if it exists, without following links. Tolerates concurrent changes, such as those a view makes while its lab is removed.
 */
    public static void remove(Path folder) {
        for (int tries = 1; Files.exists(folder); tries++) {
            try {
                removeWhatIsThere(folder);
                return;
            } catch (UncheckedIOException e) {
                if (tries == TRIES || !isOfAChange(e)) {
                    throw e;
                }
            }
        }
    }

    private static boolean isOfAChange(UncheckedIOException failure) {
        return failure.getCause() instanceof DirectoryNotEmptyException
                || failure.getCause() instanceof NoSuchFileException;
    }

    private static void removeWhatIsThere(Path folder) {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
