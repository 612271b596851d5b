package turtlelab.node.sim.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A byte array that grows on writes past its end; gaps are filled with zeros. */
final class FileContent {
    private byte[] bytes;
    private int size;

    FileContent(byte[] bytes) {
        this.bytes = bytes.clone();
        this.size = bytes.length;
    }

    int size() {
        return size;
    }

    byte[] bytes() {
        return Arrays.copyOf(bytes, size);
    }

    void read(int position, ByteBuffer into) {
        into.put(bytes, position, into.remaining());
    }

    void write(int position, byte[] from, int start, int length) {
        if (position + length > size) {
            resize(position + length);
        }
        System.arraycopy(from, start, bytes, position, length);
    }

    void resize(int wanted) {
        if (wanted > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(wanted, 2 * bytes.length));
        } else if (wanted < size) {
            Arrays.fill(bytes, wanted, size, (byte) 0);
        }
        size = wanted;
    }

    void copyFrom(FileContent other) {
        bytes = other.bytes.clone();
        size = other.size;
    }
}
