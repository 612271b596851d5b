package turtlelab.system.operator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The ways in which a disk or a person damages a file. */
enum FileDamage {
    OVERWRITE,
    FILL_WITH_ZEROS,
    TRUNCATE,
    DELETE;

    /** Damages the file at this fraction of its used part, which ends where the preallocated zeros begin. */
    void apply(Path file, double position) throws IOException {
        var bytes = Files.readAllBytes(file);
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        int offset = (int) (used * position);
        switch (this) {
            case OVERWRITE -> write(file, offset, "XXXXXXXX".getBytes(ISO_8859_1));
            case FILL_WITH_ZEROS -> write(file, 0, new byte[used]);
            case TRUNCATE -> Files.write(file, Arrays.copyOf(bytes, offset));
            case DELETE -> Files.delete(file);
        }
    }

    private static void write(Path file, int offset, byte[] bytes) throws IOException {
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(offset);
            out.write(bytes);
        }
    }
}
