package turtlelab.labctl.debug;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.IoErrors;

/**
 * The log of a room or a view, which gets every unexpected exception of the process until it is closed. The file is
 * created at the first one. When it is full it replaces the previous one, so there are at most two. Thread-safe.
 */
public final class ServerLog implements AutoCloseable {
    static final int MAX_BYTES = 256 << 10;
    private static final int MAX_RECORD_CHARS = 16 << 10;

    private final Path file;
    private final PrintStream err;
    private final SecretRedactor redactor;
    private String previous = "";

    private ServerLog(Path file, PrintStream err, SecretRedactor redactor) {
        this.file = file;
        this.err = err;
        this.redactor = redactor;
    }

    /** Begins to log. The first record is announced on {@code err}. */
    public static ServerLog open(Path file, PrintStream err, Map<String, String> environment) {
        var log = new ServerLog(file, err, SecretRedactor.knowing(environment));
        DebugLog.setFailureSink(log::append);
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> DebugLog.recordFailure("the thread " + thread.getName() + " ended", failure));
        return log;
    }

    private synchronized void append(String failure) {
        if (failure.equals(previous)) {
            return; // a loop that retries must not push the other records out
        }
        if (previous.isEmpty()) {
            err.printf("An unexpected error is logged in %s, which `labctl doctor --report` includes.%n", file);
        }
        previous = failure;
        var text = redactor.redact(failure);
        var record = Instant.now() + " " + text.substring(0, Math.min(text.length(), MAX_RECORD_CHARS)) + "\n";
        try {
            write(record.getBytes(UTF_8));
        } catch (IOException e) {
            err.printf("%s cannot be written (%s): %s", file, IoErrors.describe(e), record);
        }
    }

    private void write(byte[] record) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        if (Files.exists(file) && Files.size(file) + record.length > MAX_BYTES) {
            Files.move(file, file.resolveSibling(file.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.write(file, record, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public void close() {
        Thread.setDefaultUncaughtExceptionHandler(null);
        DebugLog.setFailureSink(null);
    }
}
