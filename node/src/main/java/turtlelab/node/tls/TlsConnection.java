package turtlelab.node.tls;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * The server side of a TLS connection. No library is used, because the server that gets a
 * connection is chosen from its first decrypted bytes. It blocks if its socket does, and holds no
 * buffer while idle.
 */
public final class TlsConnection {
    /** A TLS record's header: type, version, length. */
    private static final int HEADER_BYTES = 5;

    private static final int MIN_READ = 2048;
    private static final int MAX_UNSENT = 64 << 10;
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);
    private final SocketChannel socket;
    private final SSLEngine engine;
    private Optional<String> user = Optional.empty();
    private ByteBuffer encrypted = EMPTY;
    private ByteBuffer decrypted = EMPTY;
    private ByteBuffer unsent = EMPTY;

    private TlsConnection(SocketChannel socket, SSLEngine engine) {
        this.socket = socket;
        this.engine = engine;
    }

    /**
     * Performs the handshake, on a socket in blocking mode.
     *
     * @throws SSLException if either side rejects the other; the client has been notified
     */
    public static TlsConnection accept(AcceptedConnection accepted, PortTls tls) throws IOException {
        var connection = new TlsConnection(accepted.socket(), tls.serverEngine());
        connection.pushBack(accepted.prefix());
        try {
            connection.handshake();
            connection.user = tls.verifyClient(connection.engine, accepted.remoteAddress());
            return connection;
        } catch (SSLException e) {
            connection.closeOutbound();
            throw e;
        }
    }

    private void handshake() throws IOException {
        engine.beginHandshake();
        while (engine.getHandshakeStatus() != SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING) {
            if (unwrapRecord() < 0) {
                throw new EOFException();
            }
        }
    }

    /** The client's common name, if that is used as the user; it may be empty. */
    public Optional<String> user() {
        return user;
    }

    /** Reads plaintext, with the semantics of a socket read. */
    public synchronized int read(ByteBuffer into) throws IOException {
        while (!decrypted.hasRemaining()) {
            int count = unwrapRecord();
            if (count <= 0) {
                return count;
            }
        }
        int count = Math.min(into.remaining(), decrypted.remaining());
        into.put(decrypted.slice(decrypted.position(), count));
        decrypted = rest(decrypted.position(decrypted.position() + count));
        return count;
    }

    /** Whether buffered data can be read without the socket being readable. */
    public synchronized boolean hasBufferedData() {
        return decrypted.hasRemaining() || encrypted.remaining() >= recordLength();
    }

    /** Writes what the socket takes; false when it has to be called again. */
    public synchronized boolean write(ByteBuffer... bytes) throws IOException {
        while (send()) {
            if (Stream.of(bytes).noneMatch(ByteBuffer::hasRemaining)) {
                return true;
            }
            wrap(bytes);
        }
        return false;
    }

    /** Sends close_notify or a pending alert, on a best-effort basis. */
    public synchronized void closeOutbound() {
        engine.closeOutbound();
        try {
            driveEngine();
        } catch (IOException _) { // the client will see the socket close
            return;
        }
    }

    /** The connection to hand to a server, starting with the bytes already read. */
    public synchronized AcceptedConnection accepted(ByteBuffer seen) {
        var all = joined(seen, decrypted);
        decrypted = EMPTY;
        return new AcceptedConnection(socket, all, Optional.of(this));
    }

    SSLEngine engine() {
        return engine;
    }

    /** Hands the buffered ciphertext to the engine's next owner. */
    synchronized ByteBuffer takeEncrypted() {
        var taken = encrypted;
        encrypted = EMPTY;
        return taken;
    }

    synchronized void pushBack(ByteBuffer ciphertext) {
        encrypted = ciphertext;
    }

    private int recordLength() {
        return encrypted.remaining() < HEADER_BYTES
                ? HEADER_BYTES
                : HEADER_BYTES + encrypted.getChar(encrypted.position() + HEADER_BYTES - Character.BYTES);
    }

    /** Positive if a record was decrypted; otherwise the socket read's result. */
    private int unwrapRecord() throws IOException {
        if (engine.isInboundDone()) {
            return -1;
        }
        while (encrypted.remaining() < recordLength()) {
            var more = ByteBuffer.allocate(Math.max(MIN_READ, recordLength())).put(encrypted.duplicate());
            int count = socket.read(more);
            if (count <= 0) {
                return count;
            }
            encrypted = more.flip();
        }
        var plain = ByteBuffer.allocate(recordLength());
        int count = engine.unwrap(encrypted, plain).bytesConsumed();
        if (count == 0) {
            throw new SSLException("unreadable TLS record");
        }
        encrypted = rest(encrypted);
        decrypted = rest(plain.flip());
        driveEngine();
        return count;
    }

    /** Runs the engine's delegated tasks and sends its protocol messages. */
    private void driveEngine() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> wrap(EMPTY);
                default -> {
                    send();
                    return;
                }
            }
        }
    }

    private void wrap(ByteBuffer... plain) throws IOException {
        var record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        var before = engine.getHandshakeStatus();
        boolean isStuck = engine.wrap(plain, record).bytesProduced() == 0 && engine.getHandshakeStatus() == before;
        if (isStuck || unsent.remaining() > MAX_UNSENT) {
            throw new ClosedChannelException();
        }
        unsent = joined(unsent, record.flip());
    }

    private boolean send() throws IOException {
        if (unsent.hasRemaining()) {
            socket.write(unsent);
            unsent = rest(unsent);
        }
        return !unsent.hasRemaining();
    }

    private static ByteBuffer rest(ByteBuffer bytes) {
        return bytes.hasRemaining() ? bytes : EMPTY;
    }

    private static ByteBuffer joined(ByteBuffer first, ByteBuffer second) {
        return first.hasRemaining()
                ? ByteBuffer.allocate(first.remaining() + second.remaining())
                        .put(first)
                        .put(second)
                        .flip()
                : second;
    }
}
