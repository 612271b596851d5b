package turtlelab.labctl.fault.action;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * A tool that corrupts the newest WAL segment of a stopped node. Both engines pad it with zeros
 * after the last record.
 */
record WalCorruptor(Path folder) {

    private static final int TAIL = 16;
    private static final int BLOCK = 1 << 16;

    /** Flips a byte in the middle, where it cannot be mistaken for a torn write. */
    void flipByte() throws IOException {
        try (var log = newest()) {
            long offset = Math.max(0, end(log, end(log, log.length()) / 2) - 1); // not in padding
            log.seek(offset);
            int old = log.read();
            log.seek(offset);
            log.write(~old);
        }
    }

    /** Simulates a torn last write. */
    void cutTail() throws IOException {
        try (var log = newest()) {
            log.seek(Math.max(0, end(log, log.length()) - TAIL));
            log.write(new byte[TAIL]);
        }
    }

    private RandomAccessFile newest() throws IOException {

        try (var files = Files.list(folder)) {
            var file = files.filter(it -> it.toString().endsWith(".wal")).max(Comparator.naturalOrder());
            return new RandomAccessFile(
                    file.orElseThrow(() -> new NoSuchFileException(folder + "/*.wal"))
                            .toFile(),
                    "rw");
        }
    }

    /** The offset after the last non-zero byte before the given offset. */
    private static long end(RandomAccessFile log, long before) throws IOException {
        var block = new byte[BLOCK];
        for (long to = before; to > 0; to -= BLOCK) {
            int length = (int) Math.min(BLOCK, to);
            log.seek(to - length);
            log.readFully(block, 0, length);
            for (int i = length; i > 0; i--) {
                if (block[i - 1] != 0) {
                    return to - length + i;
                }
            }
        }
        return 0;
    }
}
