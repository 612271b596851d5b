package turtlelab.node.listener.http;

import io.javalin.config.JavalinConfig;
import io.javalin.config.Key;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.concurrent.TimeoutException;
import turtlelab.node.listener.admission.RequestBudget;
import turtlelab.node.listener.admission.UploadBudget;

/**
 * A reader of HTTP/1 request bodies. A body is charged for its bytes as they arrive, and enters the request budget only
 * when it is complete. So a client that announces much and sends little holds up no other request.
 * Thread-safe; blocks.
 */
public final class BodyReader {
    private static final Key<BodyReader> KEY = new Key<>(BodyReader.class.getName());
    private static final String CHARGED = BodyReader.class.getName();

    /** The beginning of a body, which is read without asking for memory. */
    private static final int FIRST_STEP_BYTES = 2 * 1024;

    private static final int MAX_STEP_BYTES = 64 * 1024;

    /** Parsing copies a body. */
    private static final int COPIES = 2;

    /** Go's limit for reading a body that the route ignores. */
    private static final int MAX_DISCARDED_BYTES = 256 * 1024;

    private final RequestBudget requests;
    private final UploadBudget uploads;

    /** Thrown for a body that gets no memory in time. */
    public static final class NoMemoryException extends IOException {
        private static final long serialVersionUID = 1;
    }

    public BodyReader(RequestBudget requests, UploadBudget uploads) {
        this.requests = requests;
        this.uploads = uploads;
    }

    /** Makes this the reader of a server's routes. */
    public void addTo(JavalinConfig config) {
        config.appData(KEY, this);
        config.routes.after(BodyReader::release);
    }

    /** Reads a request's body once, up to a length, and charges it until {@link #release} or the response's end. */
    public static byte[] read(Context request, int maxBytes) throws IOException {
        try (var upload = request.appData(KEY).new Upload(request)) {
            return upload.read(maxBytes);
        }
    }

    /**
     * Waits for a body that no route will read. Jetty would close the connection after the response, and the rest of
     * the body would then reset it, with the part of the response that is still unsent.
     */
    public static void discard(Context request) {
        long length = request.req().getContentLengthLong();
        boolean hasBody = length > 0 || request.header("Transfer-Encoding") != null;
        if (!hasBody || length > MAX_DISCARDED_BYTES) {
            return;
        }
        try {
            if (read(request, MAX_DISCARDED_BYTES + 1).length > MAX_DISCARDED_BYTES) {
                request.header("Connection", "close");
            }
        } catch (IOException _) {
            request.header("Connection", "close"); // The response does not depend on this body.
        }
        release(request);
    }

    /** Releases the memory of a handled request. Call it before a response that may have to wait for its client. */
    public static void release(Context request) {
        Long charge = request.attribute(CHARGED);
        if (charge != null) {
            request.attribute(CHARGED, null);
            request.appData(KEY).requests.release(charge);
        }
    }

    /** One body while it arrives. */
    private final class Upload implements AutoCloseable {
        private final Context request;
        private final ClientConnection connection;
        private final UploadBudget.Reservation memory = uploads.open();

        Upload(Context request) {
            this.request = request;
            this.connection = ClientConnection.of(request.req());
        }

        byte[] read(int maxBytes) throws IOException {
            var parts = new ArrayList<byte[]>();
            int size = 0;
            int step = Math.min(FIRST_STEP_BYTES, maxBytes);
            while (true) {
                parts.add(readPart(step));
                size += parts.getLast().length;
                if (parts.getLast().length < step || size == maxBytes) {
                    break;
                }
                step = Math.min(Math.min(size, MAX_STEP_BYTES), maxBytes - size);
                if (!memory.tryGrow(step)) {
                    throw new NoMemoryException();
                }
            }
            admit((long) COPIES * size);
            var body = ByteBuffer.allocate(size);
            parts.forEach(body::put);
            return body.array();
        }

        private byte[] readPart(int bytes) throws IOException {
            var input = request.req().getInputStream();
            if (!memory.isOverdrawing()) {
                return input.readNBytes(bytes);
            }
            var part = ByteBuffer.allocate(bytes);
            connection.shortenIdleTimeout(RequestBudget.STALL_TIMEOUT);
            try {
                while (!memory.isOverdue()) {
                    int count = input.read(part.array(), part.position(), part.remaining());
                    if (count < 0 || !part.position(part.position() + count).hasRemaining()) {
                        return Arrays.copyOf(part.array(), part.position());
                    }
                }
            } catch (IOException e) {
                if (!(e.getCause() instanceof TimeoutException)) {
                    throw e;
                }
            } finally {
                connection.restoreIdleTimeout();
            }
            throw new NoMemoryException();
        }

        private void admit(long charge) throws NoMemoryException {
            boolean isAdmitted = RequestBudget.isSmall(charge)
                    ? requests.tryAcquire(charge)
                    : requests.acquire(charge).join();
            if (!isAdmitted) {
                throw new NoMemoryException();
            }
            request.attribute(CHARGED, charge);
        }

        @Override
        public void close() {
            memory.close();
        }
    }
}
