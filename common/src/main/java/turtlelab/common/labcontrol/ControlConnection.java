package turtlelab.common.labcontrol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * A connection on a {@link LabSocket} with alternating one-line requests and responses. Only {@link #close} is thread-
 * safe.
 */
public final class ControlConnection implements Closeable {

    private static final int MAX_LINE_BYTES = 1 << 20;
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final SocketChannel channel;
    private final Selector selector;
    private final SelectionKey key;
    private final ByteBuffer buffer = ByteBuffer.allocate(8 << 10);
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    /** A lazy holder, so that Jackson is loaded only when JSON is used. */
    private static final class Json {
        static final JsonMapper MAPPER = new JsonMapper();
    }

    ControlConnection(SocketChannel channel) throws IOException {
        this.channel = channel;
        try {
            this.selector = Selector.open();
            this.key = channel.configureBlocking(false).register(selector, 0);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Encodes a record as a response line. */
    public static String encode(Record response) throws IOException {
        return Json.MAPPER.writeValueAsString(response);
    }

    public void send(String text) throws IOException {
        var bytes = UTF_8.encode(text + "\n");
        for (channel.write(bytes); bytes.hasRemaining(); channel.write(bytes)) {
            await(SelectionKey.OP_WRITE, WRITE_TIMEOUT);
        }
    }

    /**
     * Reads the next line.
     *
     * @throws SocketTimeoutException if no data arrives in time; the call may be retried
     */
    public String receive(Duration timeout) throws IOException {
        while (line.size() < MAX_LINE_BYTES) {
            await(SelectionKey.OP_READ, timeout);
            int count = channel.read(buffer.clear());
            if (count < 0) {
                throw new EOFException("connection closed before the end of the line");
            }
            line.write(buffer.array(), 0, count);
            if (count > 0 && buffer.get(count - 1) == '\n') {
                var received = line.toString(UTF_8).strip();
                line.reset();
                return received;
            }
        }
        throw new IOException("the line is too long");
    }

    /** Reads the next line and decodes it as a record. */
    public <T extends Record> T receive(Class<T> type, Duration timeout) throws IOException {
        return parse(receive(timeout), type);
    }

    /** Decodes a record encoded by {@link #line}; any other response is an error message. */
    public static <T extends Record> T parse(String response, Class<T> type) throws IOException {
        if (!response.startsWith("{")) {
            throw new IOException(response);
        }
        return Json.MAPPER.readValue(response, type);
    }

    private void await(int readiness, Duration timeout) throws IOException {
        int ready;
        try {
            key.interestOps(readiness);
            ready = selector.select(_ -> {}, timeout.toMillis());
        } catch (CancelledKeyException | ClosedSelectorException e) {
            throw new IOException("the connection was closed", e);
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        if (ready == 0) {
            throw new SocketTimeoutException("no answer within " + timeout.toSeconds() + " s");
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            selector.close();
        }
    }
}
