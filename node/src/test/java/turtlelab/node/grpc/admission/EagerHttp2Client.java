package turtlelab.node.grpc.admission;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import turtlelab.common.base.TestTimeouts;

/**
 * A frame-level gRPC client that starts its call before the server's SETTINGS arrive, as Go clients
 * do. It respects the resulting window.
 */
final class EagerHttp2Client implements AutoCloseable {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int RESET = 3;
    private static final int PING = 6;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_OF_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_OF_HEADERS = 4;
    private static final int INITIAL_WINDOW = 4;
    private static final int MAX_FRAME = 16_384;
    private static final int STREAM = 1;
    private static final int TIMEOUT_MILLIS = TestTimeouts.millis(10_000);

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private final DataOutputStream out;
    private final byte[] request;
    private int sent;
    private int allowed;
    private final List<Integer> received = new ArrayList<>();

    private record Frame(int type, int stream, ByteBuffer body) {}

    EagerHttp2Client(SocketAddress server, String path, byte[] message) throws IOException {
        socket.connect(server, TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        request = ByteBuffer.allocate(5 + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        write(SETTINGS, 0, 0, new byte[0]);
        write(HEADERS, END_OF_HEADERS, STREAM, headers(path));
    }

    /** Sends this many bytes, waits until the server has read them, then acknowledges SETTINGS. */
    void beginWith(int bytes) throws IOException {
        sendUpTo(bytes);
        for (int i = 0; i < 2; i++) {
            write(PING, 0, 0, new byte[8]);
            readUntil(PING);
        }
        write(SETTINGS, ACK, 0, new byte[0]);
    }

    /** Sends the rest as the window allows, and returns the response message. */
    byte[] finish() throws IOException {
        for (sendUpTo(allowed); sent < request.length; sendUpTo(allowed)) {
            readUntil(WINDOW_UPDATE);
        }
        var answer = readUntil(DATA).body().array();
        return Arrays.copyOfRange(answer, 5, answer.length);
    }

    /** Waits until the server resets the stream or gives up the connection, and returns false for the latter. */
    boolean survivesTheEndOfItsCall() throws IOException {
        while (!received.contains(RESET) && !received.contains(GO_AWAY)) {
            handle(read());
        }
        return !received.contains(GO_AWAY);
    }

    private void sendUpTo(int bytes) throws IOException {
        while (sent < Math.min(bytes, request.length)) {
            int end = Math.min(Math.min(bytes, request.length), sent + MAX_FRAME);
            int flags = end == request.length ? END_OF_STREAM : 0;
            write(DATA, flags, STREAM, Arrays.copyOfRange(request, sent, end));
            sent = end;
        }
    }

    private Frame readUntil(int type) throws IOException {
        Frame frame;
        do {
            frame = read();
            handle(frame);
        } while (frame.type() != type);
        return frame;
    }

    private void handle(Frame frame) {
        received.add(frame.type());
        var body = frame.body();
        if (frame.type() == WINDOW_UPDATE && frame.stream() == STREAM) {
            allowed += body.getInt();
        }
        while (frame.type() == SETTINGS && body.hasRemaining()) {
            int setting = body.getShort();
            int value = body.getInt();
            allowed += setting == INITIAL_WINDOW ? value : 0;
        }
    }

    private Frame read() throws IOException {
        int lengthAndType = in.readInt();
        in.skipNBytes(1); // flags
        int stream = in.readInt();
        var body = ByteBuffer.wrap(in.readNBytes(lengthAndType >>> 8));
        return new Frame(lengthAndType & 0xff, stream, body);
    }

    private void write(int type, int flags, int stream, byte[] body) throws IOException {
        out.writeInt(body.length << 8 | type);
        out.write(flags);
        out.writeInt(stream);
        out.write(body);
        out.flush();
    }

    /** Each as a literal of HPACK. */
    private static byte[] headers(String path) {
        var block = new ByteArrayOutputStream();
        for (var header : List.of(
                ":method POST",
                ":scheme http",
                ":path " + path,
                ":authority turtle",
                "content-type application/grpc",
                "te trailers")) {
            block.write(0);
            for (var half : header.split(" ", 2)) {
                block.write(half.length());
                block.writeBytes(half.getBytes(US_ASCII));
            }
        }
        return block.toByteArray();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
