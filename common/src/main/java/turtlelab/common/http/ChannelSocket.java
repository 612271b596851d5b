package turtlelab.common.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.Clock;

/**
 * A TCP or Unix socket whose waits are interruptible and share one time limit. Only waiting counts
 * against the limit, so a client that is still loading classes does not time out its server.
 *
 * <p>A suspension of this process, as on a laptop that swaps, cannot be told from waiting. So the socket waits in
 * slices, and a slice that ends late costs only its planned length.
 */
final class ChannelSocket extends Socket {
    private static final int SLICES = 4;

    private final SocketChannel channel;
    private final Selector selector;
    private final Clock time;
    private long nanosLeft;
    private long sliceNanos;

    ChannelSocket(SocketChannel channel, Clock time) throws IOException {
        this.channel = channel;
        this.time = time;
        try {
            channel.configureBlocking(false);
            selector = Selector.open();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Limits the sum of all further waits. */
    void limit(Duration timeout) {
        nanosLeft = timeout.toNanos();
        sliceNanos = Math.ceilDiv(nanosLeft, SLICES);
    }

    @Override
    public void connect(SocketAddress address) throws IOException {
        if (address instanceof InetSocketAddress) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        }
        channel.connect(address);
        while (!channel.finishConnect()) {
            await(SelectionKey.OP_CONNECT);
        }
    }

    /** Whether the server has closed this idle connection, or sent something unrequested. */
    boolean isStale() {
        try {
            return channel.read(ByteBuffer.allocate(1)) != 0;
        } catch (IOException _) {
            return true;
        }
    }

    private void await(int operation) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        if (nanosLeft <= 0) {
            throw operation == SelectionKey.OP_CONNECT
                    ? new SocketTimeoutException("i/o timeout")
                    : new ReadTimeoutException();
        }
        long planned = Math.min(nanosLeft, sliceNanos);
        long begin = time.nanos();
        try {
            channel.register(selector, operation);
            selector.select(_ -> {}, TimeUnit.NANOSECONDS.toMillis(planned) + 1);
        } catch (ClosedSelectorException | CancelledKeyException _) {
            throw new AsynchronousCloseException();
        }
        nanosLeft -= Math.min(time.nanos() - begin, planned);
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                var buffer = ByteBuffer.wrap(bytes, offset, length);
                int count;
                while ((count = channel.read(buffer)) == 0 && length > 0) {
                    await(SelectionKey.OP_READ);
                }
                return count;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                var buffer = ByteBuffer.wrap(bytes, offset, length);
                while (buffer.hasRemaining()) {
                    if (channel.write(buffer) == 0) {
                        await(SelectionKey.OP_WRITE);
                    }
                }
            }
        };
    }

    @Override
    public void shutdownInput() throws IOException {
        channel.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public void close() {
        try (channel;
                selector) {
            super.close();
        } catch (IOException _) { // it is unusable either way
            return;
        }
    }
}
