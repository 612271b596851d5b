package turtlelab.node.http.gateway.websocket;

import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * An input stream of WebSocket messages, one per line. The next message is requested once the
 * previous one is consumed, so at most one is buffered and a close is still noticed.
 */
final class WebSocketInput extends InputStream {
    private static final byte[] NONE = {};

    private final Runnable demand;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private byte[] message = NONE;
    private int position;
    private boolean isEnded;

    /**
     * Creates an empty stream whose first message is already requested.
     *
     * @param demand requests one more message; does not block
     */
    WebSocketInput(Runnable demand) {
        this.demand = demand;
    }

    /** Supplies the requested message. Does not block. */
    void add(byte[] text) {
        lock.lock();
        try {
            message = new byte[text.length + 1];
            System.arraycopy(text, 0, message, 0, text.length);
            message[text.length] = '\n';
            position = 0;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Marks the end of the stream. */
    void end() {
        lock.lock();
        try {
            isEnded = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Whether a reader waits for the next message. */
    boolean isAwaited() {
        lock.lock();
        try {
            return lock.hasWaiters(changed);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int read() throws InterruptedIOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws InterruptedIOException {
        lock.lock();
        try {
            awaitMessage();
            int count = Math.min(length, message.length - position);
            System.arraycopy(message, position, into, offset, count);
            position += count;
            if (count > 0 && position == message.length && !isEnded) {
                message = NONE;
                position = 0;
                demand.run();
            }
            return count == 0 && length > 0 ? -1 : count;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for data or the end of the stream. */
    private void awaitMessage() throws InterruptedIOException {
        try {
            while (position == message.length && !isEnded) {
                changed.await();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the streaming call has ended");
        }
    }
}
