package turtlelab.classroom.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import turtlelab.classroom.command.RefusedLineException;

/**
 * A stream that passes whole lines to a sink. A command may write from any of its threads, so a failure of the sink
 * does not reach the writer: it cancels the command, and {@link #requireComplete} reports it.
 */
final class LineStream extends OutputStream {
    private static final int MAX_MEGABYTES = 16;

    private final Thread command = Thread.currentThread();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final LineSink sink;
    private long written;
    private @Nullable RefusedLineException failure;

    LineStream(LineSink sink) {
        this.sink = sink;
    }

    @Override
    public synchronized void write(int next) {
        if (failure != null) {
            return;
        }
        if (++written > MAX_MEGABYTES << 20) {
            cancel(new RefusedLineException(
                    "the command has written %d MB, and is cancelled".formatted(MAX_MEGABYTES)));
        } else if (next == '\n') {
            emit();
        } else {
            line.write(next);
        }
    }

    private void emit() {
        try {
            sink.accept(line.toString(UTF_8));
        } catch (RefusedLineException e) {
            cancel(e);
        }
        line.reset();
    }

    private void cancel(RefusedLineException why) {
        failure = why;
        command.interrupt();
    }

    @Override
    public synchronized void close() {
        if (line.size() > 0 && failure == null) {
            emit();
        }
    }

    /** Throws the reason if the output was cut. */
    synchronized void requireComplete() {
        if (failure != null) {
            throw failure;
        }
    }
}
