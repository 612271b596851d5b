package turtlelab.features.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Optional;

/** A buffer for the end of a command's output. Thread-safe. */
final class OutputTail extends OutputStream implements OutputListener, ProcessOutput {
    static final int MAX_BYTES = 1 << 20;

    private final byte[] ring = new byte[MAX_BYTES];
    private long written;

    @Override
    public synchronized void onRead(byte[] bytes) {
        for (byte next : bytes) {
            write(next);
        }
    }

    @Override
    public synchronized void write(int value) {
        ring[(int) (written++ % MAX_BYTES)] = (byte) value;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        onRead(Arrays.copyOfRange(bytes, offset, offset + length));
    }

    @Override
    public ProcessOutput output() {
        return this;
    }

    @Override
    public synchronized Optional<String> exceededLimit() {
        return written > MAX_BYTES ? Optional.of("1 MiB") : Optional.empty();
    }

    @Override
    public synchronized String text() {
        long from = Math.max(0, written - MAX_BYTES);
        int start = (int) (from % MAX_BYTES);
        int length = (int) (written - from);
        var bytes = new ByteArrayOutputStream();
        bytes.write(ring, start, Math.min(length, MAX_BYTES - start));
        bytes.write(ring, 0, length - bytes.size());
        return bytes.toString(UTF_8);
    }
}
