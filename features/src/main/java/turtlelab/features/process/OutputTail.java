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

    /** The number of bytes so far. */
    synchronized long size() {
        return written;
    }

    /** The kept output from this offset on. */
    synchronized String textFrom(long offset) {
        long from = Math.max(offset, written - MAX_BYTES);
        int start = (int) (from % MAX_BYTES);
        int length = (int) (written - from);
        var bytes = new ByteArrayOutputStream();
        bytes.write(ring, start, Math.min(length, MAX_BYTES - start));
        bytes.write(ring, 0, length - bytes.size());
        return bytes.toString(UTF_8);
    }

    String text() {
        return textFrom(0);
    }
}
