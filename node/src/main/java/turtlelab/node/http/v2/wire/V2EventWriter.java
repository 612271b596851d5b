package turtlelab.node.http.v2.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.eclipse.jetty.ee10.servlet.HttpOutput;
import turtlelab.node.base.concurrent.TimeSlice;
import turtlelab.node.listener.http.ClientConnection;
import turtlelab.node.state.v2.V2Result;

/**
 * A writer of one v2 event, listing or error, in parts and at its client's pace. A large one needs memory from the
 * budget.
 */
public final class V2EventWriter implements AutoCloseable {
    /** A watcher that stops reading fills its socket with events of any size, so only tiny ones are not counted. */
    private static final int FREE_EVENT_CHARS = 1024;

    private final V2ResponseBudget.Reservation memory;
    private final ClientConnection connection;
    private final HttpOutput output;
    private final V2Result result;
    private final TimeSlice slice = new TimeSlice();
    private boolean hasMemory;

    /** Thrown if the response must wait for its turn. Nothing has been written then. */
    public static final class NoMemoryException extends IOException {
        private static final long serialVersionUID = 1;
    }

    public V2EventWriter(
            V2ResponseBudget.Reservation memory, ClientConnection connection, HttpOutput output, V2Result result) {
        this.memory = memory;
        this.connection = connection;
        this.output = output;
        this.result = result;
    }

    /** Writes the whole body of a response. */
    public void writeBody(Instant now) throws IOException {
        var rest = writeParts(now);
        if (hasMemory) {
            writeChunk(rest);
        } else {
            output.write(rest.getBytes(UTF_8));
        }
    }

    /** Writes and flushes one line of a watch. */
    public void writeLine(Instant now) throws IOException {
        var rest = writeParts(now);
        if (rest.length() > FREE_EVENT_CHARS) {
            acquireMemory();
        }
        writeChunk(rest);
    }

    private String writeParts(Instant now) throws IOException {
        try {
            return result instanceof V2Result.Error error
                    ? V2EventJson.write(error, this::writePart)
                    : V2EventJson.write((V2Result.Event) result, now, this::writePart);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void writePart(String part) {
        try {
            acquireMemory();
            writeChunk(part);
            slice.pauseIfExpired();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Jetty sends a buffer at once, whereas it would copy an array into 32 KiB of its own. */
    private void writeChunk(String text) throws IOException {
        output.write(ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    private void acquireMemory() throws NoMemoryException {
        if (hasMemory) {
            return;
        }
        if (!memory.tryAcquire(texts())) {
            throw new NoMemoryException();
        }
        hasMemory = true;
        memory.supervise(connection);
    }

    /** The length of the keys and values that the result keeps alive. */
    public long keptBytes() {
        return texts().stream().mapToLong(String::length).sum();
    }

    private List<String> texts() {
        if (result instanceof V2Result.Error error) {
            return error.causeParts();
        }
        var event = (V2Result.Event) result;
        var previous = event.previous();
        return List.of(event.node().key(), valueOf(event.node()), previous == null ? "" : valueOf(previous));
    }

    private static String valueOf(V2Result.Node node) {
        return Objects.requireNonNullElse(node.value(), "");
    }

    @Override
    public void close() {
        if (hasMemory) {
            memory.release(texts());
            connection.restoreIdleTimeout();
        }
    }
}
