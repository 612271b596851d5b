package turtlelab.checker.history;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A writer of a new history file. Thread-safe. */
public final class HistoryWriter implements Consumer<HistoryLine>, AutoCloseable {

    private final OutputStream out;
    private final RunningChecksum checksum = new RunningChecksum();

    /** Never overwrites a file. */
    public HistoryWriter(Path file) throws IOException {
        // Not a channel: interrupting one thread would close it for all.
        out = new BufferedOutputStream(
                new FileOutputStream(Files.createFile(file).toFile()), 1 << 16);
    }

    @Override
    public void accept(HistoryLine line) {
        try {
            append(HistoryJson.WRITER.writeValueAsBytes(line));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void append(byte[] json) throws IOException {
        out.write(json, 0, json.length - 1);
        out.write(checksum.suffixFor(json));
        out.write('\n');
    }

    @Override
    public synchronized void close() throws IOException {
        out.close();
    }
}
