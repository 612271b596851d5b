package turtlelab.drivers.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * A reader of a process's output on background threads. If reading fails, the process is killed so
 * that no caller blocks on it, and {@link #await} throws the cause.
 */
record ProcessOutputReader(ShellCommand command, Process process) {

    /** Use {@link #lines} for larger output. */
    static final int MAX_OUTPUT_MIB = 16;

    private static final int MAX_OUTPUT_BYTES = MAX_OUTPUT_MIB << 20;

    /** Reads the whole stream, up to the size limit. */
    CompletableFuture<String> readAll(InputStream from) {
        return async(() -> {
            // On Windows, stderr is a bare FileInputStream, whose own bulk reads may seek in the pipe and fail.
            var bytes = new BufferedInputStream(from).readNBytes(MAX_OUTPUT_BYTES + 1);
            if (bytes.length > MAX_OUTPUT_BYTES) {
                throw new CommandFailedException(command, "it wrote more than " + MAX_OUTPUT_MIB + " MiB");
            }
            return new String(bytes, UTF_8);
        });
    }

    /** Passes on each line as it arrives; the result is empty. */
    CompletableFuture<String> lines(InputStream from, Consumer<String> line) {
        return async(() -> {
            new LineSplitter(line).read(from);
            return "";
        });
    }

    /** Copies the whole stream; the result is empty. */
    CompletableFuture<String> copy(InputStream from, OutputStream to) {
        return async(() -> {
            from.transferTo(to);
            to.flush();
            return "";
        });
    }

    /** Waits for a result. */
    String await(CompletableFuture<String> text) {
        try {
            return text.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof LabException known
                    ? known
                    : new CommandFailedException(command, "cannot read its output: " + e.getCause());
        }
    }

    private CompletableFuture<String> async(ReadTask task) {
        var result = new CompletableFuture<String>();
        Thread.ofVirtual().name("read").start(() -> complete(result, task));
        return result;
    }

    /** Catches errors too, which would otherwise be lost. */
    private void complete(CompletableFuture<String> result, ReadTask task) {
        try {
            result.complete(task.read());
        } catch (IOException | UncheckedIOException _) {
            // The command was killed or the consumer is gone: discard the rest.
            result.complete("");
            process.destroyForcibly();
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
            process.destroyForcibly();
        }
    }

    /** A read that produces a string. */
    private interface ReadTask {
        String read() throws IOException;
    }
}
