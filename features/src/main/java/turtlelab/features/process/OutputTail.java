package turtlelab.features.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;

/** A buffer for the end of a program's output. Thread-safe. */
final class OutputTail extends OutputStream {
    static final int MAX_BYTES = 1 << 20;

    private final byte[] ring = new byte[MAX_BYTES];
    private long written;

    @Override
    public synchronized void write(int value) {
        ring[(int) (written++ % MAX_BYTES)] = (byte) value;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = 0; i < length; i++) {
            write(bytes[offset + i]);
        }
    }

    /** Whether the beginning of the output has been dropped. */
    synchronized boolean isTruncated() {
        return written > MAX_BYTES;
    }

    synchronized String text() {
        int end = (int) (written % MAX_BYTES);
        var bytes = new ByteArrayOutputStream();
        if (written >= MAX_BYTES) {
            bytes.write(ring, end, MAX_BYTES - end);
        }
        bytes.write(ring, 0, end);
        return bytes.toString(UTF_8);
    }
}
