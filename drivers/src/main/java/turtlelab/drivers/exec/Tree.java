package turtlelab.drivers.exec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;

/** A folder with everything in it. */
public final class Tree {
    private static final int TRIES = 5;

    private Tree() {}

    /**
     * Removes it, links themselves and not what they lead to; nothing happens when it is not there.
     * Somebody else may still make and remove files in it, as a view does while its lab goes down.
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
