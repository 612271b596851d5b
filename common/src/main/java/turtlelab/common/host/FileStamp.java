package turtlelab.common.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The attributes by which a change of a file is noticed.
 *
 * @param key tells two files apart that were written within one tick of the clock; Windows has none
 */
public record FileStamp(
        Path file, FileTime modified, long size, @Nullable Object key) {
    /** Empty if there is no such file. */
    public static Optional<FileStamp> read(Path file) {
        if (!Files.exists(file)) { // cheaper than the exception
            return Optional.empty();
        }
        try {
            var it = Files.readAttributes(file, BasicFileAttributes.class);
            return Optional.of(new FileStamp(file, it.lastModifiedTime(), it.size(), it.fileKey()));
        } catch (IOException _) { // it was just deleted
            return Optional.empty();
        }
    }
}
