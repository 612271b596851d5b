package turtlelab.classroom.lesson.observe;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** A counter of complete snapshot files, which end with the SHA-256 of their content. */
final class SnapshotCounter {
    private static final int BLOCK = 512;
    private static final int CHECKSUM = 32;
    private static final int MAX_FILES = 100;

    private SnapshotCounter() {}

    static long count(Path folder) {
        try (var files = Files.list(folder)) {
            return files.limit(MAX_FILES)
                    .filter(Files::isRegularFile)
                    .filter(SnapshotCounter::isComplete)
                    .count();
        } catch (IOException _) {
            return 0; // the lesson has just ended
        }
    }

    private static boolean isComplete(Path file) {
        try {
            long content = Files.size(file) - CHECKSUM;
            var bytes = MoreFiles.asByteSource(file);
            return content > 0
                    && content % BLOCK == 0
                    && Arrays.equals(
                            bytes.slice(0, content).hash(Hashing.sha256()).asBytes(),
                            bytes.slice(content, CHECKSUM).read());
        } catch (IOException _) {
            return false; // a partial download that was renamed meanwhile
        }
    }
}
