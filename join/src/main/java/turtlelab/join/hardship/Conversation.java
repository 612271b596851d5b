package turtlelab.join.hardship;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * A connection on a {@link LabSocket} with alternating one-line requests and responses. Not thread-safe.
 */
public final class Conversation implements Closeable {

    private static final int LONGEST_LINE = 1 << 20;
    private static final Duration TO_WRITE = Duration.ofSeconds(5);

    private final SocketChannel other;
    private final Selector selector;
    private final SelectionKey key;
    private final ByteBuffer piece = ByteBuffer.allocate(8 << 10);
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    /**
 * A lazy holder, so that Jackson is loaded only when JSON is used.
 */
    private static final class Json {
        static final JsonMapper MAPPER = new JsonMapper();
    }

    Conversation(SocketChannel other) throws IOException {
        this.other = other;
        try {
            this.selector = Selector.open();
            this.key = other.configureBlocking(false).register(selector, 0);
        } catch (IOException e) {
            other.close();
            throw e;
        }
    }

    /**
 * Encodes a record as a response line.
 */
    public static String line(Record answer) throws IOException {
        return Json.MAPPER.writeValueAsString(answer);
    }

    public void say(String words) throws IOException {
        var bytes = UTF_8.encode(words + "\n");
        for (other.write(bytes); bytes.hasRemaining(); other.write(bytes)) {
            await(SelectionKey.OP_WRITE, TO_WRITE);
        }
    }

    /**
 * Reads the next line.
 * @throws SocketTimeoutException if no data arrives in time; the call may be retried
 */
    public String hear(Duration silence) throws IOException {
        while (line.size() < LONGEST_LINE) {
            await(SelectionKey.OP_READ, silence);
            int count = other.read(piece.clear());
            if (count < 0) {
                throw new EOFException("connection closed before the end of the line");
            }
            line.write(piece.array(), 0, count);
            if (count > 0 && piece.get(count - 1) == '\n') {
                var whole = line.toString(UTF_8).strip();
                line.reset();
                return whole;
            }
        }
        throw new IOException("the line is too long");
    }

    /**
 * Reads the next line and decodes it as a record.
 */
    public <T extends Record> T hear(Class<T> form, Duration silence) throws IOException {
        return parse(hear(silence), form);
    }

    /**
 * Decodes a record encoded by {@link #line}; any other response is an error message.
 */
    public static <T extends Record> T parse(String answer, Class<T> form) throws IOException {
        if (!answer.startsWith("{")) {
            throw new IOException(answer);
        }
        return Json.MAPPER.readValue(answer, form);
    }

    private void await(int readiness, Duration silence) throws IOException {
        key.interestOps(readiness);
        int ready = selector.select(_ -> {}, silence.toMillis());
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        if (ready == 0) {
            throw new SocketTimeoutException("no answer within " + silence.toSeconds() + " s");
        }
    }

    @Override
    public void close() throws IOException {
        try (other) {
            selector.close();
        }
    }
}
