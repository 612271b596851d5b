package turtlelab.node.http.v2;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import turtlelab.common.base.TestTimeouts;

/** A client that sends one request and reads the response chunks on demand. */
final class LongPollClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = TestTimeouts.millis(15_000);

    private final Socket socket = new Socket();
    private final InputStream in;

    private LongPollClient(RawHttp server, String target) throws IOException {
        socket.connect(server.server(), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        var request = "GET " + target + " HTTP/1.1\r\nHost: test\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        in = socket.getInputStream();
    }

    static LongPollClient send(RawHttp server, String target) throws IOException {
        return new LongPollClient(server, target);
    }

    /** The raw status line and headers, without the empty line. */
    String head() throws IOException {
        var head = new StringBuilder();
        for (var line = line(); !line.isEmpty(); line = line()) {
            head.append(line).append('\n');
        }
        return head.toString();
    }

    /** The next chunk; empty at the end of the response. */
    String chunk() throws IOException {
        var data = in.readNBytes(Integer.parseInt(line(), 16));
        line();
        return new String(data, StandardCharsets.UTF_8);
    }

    /** Whether nothing arrives for this long. Anything that does arrive is discarded. */
    boolean receivesNothing(int millis) throws IOException {
        socket.setSoTimeout(millis);
        try {
            in.read();
            return false;
        } catch (SocketTimeoutException _) {
            return true;
        } finally {
            socket.setSoTimeout(TIMEOUT_MILLIS);
        }
    }

    /** Sends another request on the same connection. */
    void sendAnother(String target) throws IOException {
        var request = "GET " + target + " HTTP/1.1\r\nHost: test\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    }

    /** All remaining chunks of the response. */
    String rest() throws IOException {
        var rest = new StringBuilder();
        for (var chunk = chunk(); !chunk.isEmpty(); chunk = chunk()) {
            rest.append(chunk);
        }
        return rest.toString();
    }

    private String line() throws IOException {
        var line = new ByteArrayOutputStream();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new IOException("the answer breaks off after \"" + line + '"');
            }
            if (c != '\r') {
                line.write(c);
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
