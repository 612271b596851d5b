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
 * The server side of a TLS connection. No library is used, because the server that gets a connection is chosen from its first decrypted bytes. It blocks if its socket does, and holds no buffer while idle.
 */
public final class Tunnel {
    /**
 * A TLS record's header: type, version, length.
 */
    private static final int HEAD = 5;

    private static final int LEAST_READ = 2048;
    private static final int MOST_UNSENT = 64 << 10;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private final SocketChannel socket;
    private final SSLEngine engine;
    private Optional<String> user = Optional.empty();
    private ByteBuffer sealed = NOTHING;
    private ByteBuffer opened = NOTHING;
    private ByteBuffer unsent = NOTHING;

    private Tunnel(SocketChannel socket, SSLEngine engine) {
        this.socket = socket;
        this.engine = engine;
    }

    /**
 * Performs the handshake, on a socket in blocking mode.
 * @throws SSLException if either side rejects the other; the client has been notified
 */
    public static Tunnel accept(Line line, PortTls tls) throws IOException {
        var tunnel = new Tunnel(line.socket(), tls.called());
        tunnel.giveBack(line.prefix());
        try {
            tunnel.shakeHands();
            tunnel.user = tls.admit(tunnel.engine, line.caller());
            return tunnel;
        } catch (SSLException e) {
            tunnel.sayGoodbye();
            throw e;
        }
    }

    private void shakeHands() throws IOException {
        engine.beginHandshake();
        while (engine.getHandshakeStatus() != SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING) {
            if (openRecord() < 0) {
                throw new EOFException();
            }
        }
    }

    /**
 * The client's common name, if that is used as the user; it may be empty.
 */
    public Optional<String> user() {
        return user;
    }

    /**
 * Reads plaintext, with the semantics of a socket read.
 */
    public synchronized int read(ByteBuffer into) throws IOException {
        while (!opened.hasRemaining()) {
            int count = openRecord();
            if (count <= 0) {
                return count;
            }
        }
        int count = Math.min(into.remaining(), opened.remaining());
        into.put(opened.slice(opened.position(), count));
        opened = rest(opened.position(opened.position() + count));
        return count;
    }

    /**
 * Whether buffered data can be read without the socket being readable.
 */
    public synchronized boolean holdsMore() {
        return opened.hasRemaining() || sealed.remaining() >= recordLength();
    }

    /** Writes what the socket takes; false when it has to be called again. */
    public synchronized boolean write(ByteBuffer... bytes) throws IOException {
        while (send()) {
            if (Stream.of(bytes).noneMatch(ByteBuffer::hasRemaining)) {
                return true;
            }
            seal(bytes);
        }
        return false;
    }

    /**
 * Sends close_notify or a pending alert, on a best-effort basis.
 */
    public synchronized void sayGoodbye() {
        engine.closeOutbound();
        try {
            answer();
        } catch (IOException _) { // the client will see the socket close
            return;
        }
    }

    /**
 * The connection to hand to a server, starting with the bytes already read.
 */
    public synchronized Line line(ByteBuffer seen) {
        var all = joined(seen, opened);
        opened = NOTHING;
        return new Line(socket, all, Optional.of(this));
    }

    SSLEngine engine() {
        return engine;
    }

    /**
 * Hands the buffered ciphertext to the engine's next owner.
 */
    synchronized ByteBuffer takeSealed() {
        var taken = sealed;
        sealed = NOTHING;
        return taken;
    }

    synchronized void giveBack(ByteBuffer stillSealed) {
        sealed = stillSealed;
    }

    private int recordLength() {
        return sealed.remaining() < HEAD
                ? HEAD
                : HEAD + sealed.getChar(sealed.position() + HEAD - Character.BYTES);
    }

    /**
 * Positive if a record was decrypted; otherwise the socket read's result.
 */
    private int openRecord() throws IOException {
        if (engine.isInboundDone()) {
            return -1;
        }
        while (sealed.remaining() < recordLength()) {
            var more =
                    ByteBuffer.allocate(Math.max(LEAST_READ, recordLength()))
                            .put(sealed.duplicate());
            int count = socket.read(more);
            if (count <= 0) {
                return count;
            }
            sealed = more.flip();
        }
        var plain = ByteBuffer.allocate(recordLength());
        int count = engine.unwrap(sealed, plain).bytesConsumed();
        if (count == 0) {
            throw new SSLException("unreadable TLS record");
        }
        sealed = rest(sealed);
        opened = rest(plain.flip());
        answer();
        return count;
    }

    /**
 * Runs the engine's delegated tasks and sends its protocol messages.
 */
    private void answer() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> seal(NOTHING);
                default -> {
                    send();
                    return;
                }
            }
        }
    }

    private void seal(ByteBuffer... plain) throws IOException {
        var record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        var before = engine.getHandshakeStatus();
        boolean isStuck =
                engine.wrap(plain, record).bytesProduced() == 0
                        && engine.getHandshakeStatus() == before;
        if (isStuck || unsent.remaining() > MOST_UNSENT) {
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
        return bytes.hasRemaining() ? bytes : NOTHING;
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
