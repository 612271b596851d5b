package turtlelab.drivers.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * A reader of a process's output on background threads. If reading fails, the process is killed so that no caller blocks on it, and {@link #text} throws the cause.
 */
record Reading(Command command, Process process) {

    /**
 * Use {@link #lines} for larger output.
 */
    static final int MOST_KEPT_MIB = 16;

    private static final int MOST_KEPT = MOST_KEPT_MIB << 20;

    /**
 * Reads the whole stream, up to the size limit.
 */
    CompletableFuture<String> whole(InputStream from) {
        return aside(
                () -> {
                    var bytes = from.readNBytes(MOST_KEPT + 1);
                    if (bytes.length > MOST_KEPT) {
                        throw new CommandFailed(
                                command, "it wrote more than " + MOST_KEPT_MIB + " MiB");
                    }
                    return new String(bytes, UTF_8);
                });
    }

    /**
 * Passes on each line as it arrives; the result is empty.
 */
    CompletableFuture<String> lines(InputStream from, Consumer<String> line) {
        return aside(
                () -> {
                    new Lines(line).read(from);
                    return "";
                });
    }

    /**
 * Copies the whole stream; the result is empty.
 */
    CompletableFuture<String> copy(InputStream from, OutputStream to) {
        return aside(
                () -> {
                    from.transferTo(to);
                    to.flush();
                    return "";
                });
    }

    /**
 * Waits for a result.
 */
    String text(CompletableFuture<String> text) {
        try {
            return text.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof LabFailure known
                    ? known
                    : new CommandFailed(
                            command, "cannot read its output: " + e.getCause());
        }
    }

    private CompletableFuture<String> aside(Work work) {
        var result = new CompletableFuture<String>();
        Thread.ofVirtual().name("read").start(() -> complete(result, work));
        return result;
    }

    /**
 * Catches errors too, which would otherwise be lost.
 */
    private void complete(CompletableFuture<String> result, Work work) {
        try {
            result.complete(work.read());
        } catch (IOException | UncheckedIOException _) {
            // The command was killed or the consumer is gone: discard the rest.
            result.complete("");
            process.destroyForcibly();
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
            process.destroyForcibly();
        }
    }

    /**
 * A read that produces a string.
 */
    private interface Work {
        String read() throws IOException;
    }
}
