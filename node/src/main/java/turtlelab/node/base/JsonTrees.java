package turtlelab.node.base;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A parser of clients' JSON bodies. A tree of tiny elements takes thirty times the length of its
 * text, so large bodies are measured first, and share a memory budget while they are parsed.
 */
public final class JsonTrees {
    /** Jackson's limit, which protects the stack. */
    public static final int MAX_DEPTH = StreamReadConstraints.DEFAULT_MAX_DEPTH;

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int SMALL_BYTES = 16 << 10;
    private static final int NUMBER_BYTES = 24;
    private static final int TOKEN_BYTES = 64;
    private static final int BUDGET = Math.clamp(HeapShares.PARSING, 0, Integer.MAX_VALUE);
    private static final long WAIT_SECONDS = 5;
    private static final Semaphore MEMORY = new Semaphore(BUDGET);
    private static final HeapAccount ACCOUNT = HeapTotal.OF_PROCESS.openAccount(BUDGET);

    private JsonTrees() {}

    /** Thrown for a body whose tree does not fit into the budget. */
    public static final class TooLargeException extends JsonProcessingException {
        private static final long serialVersionUID = 1;

        TooLargeException() {
            super("too many JSON elements for this member's heap (TURTLED_HEAP)");
        }
    }

    /** A conversion of the tree, which does not outlive it. */
    public interface Converter<T, E extends Exception> {
        T convert(JsonNode tree) throws E;
    }

    public static <T, E extends Exception> T parse(byte[] body, Converter<T, E> converter) throws IOException, E {
        int bytes = body.length <= SMALL_BYTES ? 0 : measure(body);
        if (bytes > 0 && !reserve(bytes)) {
            throw new TooLargeException();
        }
        try {
            return converter.convert(JSON.readTree(body));
        } finally {
            if (bytes > 0) {
                ACCOUNT.release(bytes);
                MEMORY.release(bytes);
            }
        }
    }

    /** What a client is told about a parse error, without the names of Jackson's classes. */
    public static String describe(JsonProcessingException error) {
        var text = error.getOriginalMessage();
        if (!(error instanceof StreamConstraintsException)) {
            return text;
        }
        return text.contains("nesting depth")
                ? "JSON is nested deeper than " + MAX_DEPTH + " levels"
                : "a JSON name, number or string is too long";
    }

    /** The estimated heap size of the first value's tree. */
    private static int measure(byte[] body) throws IOException {
        long bytes = 0;
        try (var parser = JSON.createParser(body)) {
            for (var token = parser.nextToken();
                    token != null;
                    token = parser.getParsingContext().inRoot() ? null : parser.nextToken()) {
                bytes += token.isNumeric() ? NUMBER_BYTES : TOKEN_BYTES;
                if (bytes > BUDGET) {
                    throw new TooLargeException();
                }
            }
        }
        return (int) bytes;
    }

    private static boolean reserve(int bytes) throws InterruptedIOException {
        try {
            if (!MEMORY.tryAcquire(bytes, WAIT_SECONDS, TimeUnit.SECONDS)) {
                return false;
            }
            if (ACCOUNT.tryAcquire(bytes)) {
                return true;
            }
            MEMORY.release(bytes);
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for memory");
        }
    }
}
