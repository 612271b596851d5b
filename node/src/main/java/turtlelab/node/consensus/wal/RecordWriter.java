package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A writer that frames records in a reusable buffer, so that a batch takes one write. It tracks the
 * file offset and the checksum chain, and does not interpret records.
 */
final class RecordWriter {
    private final WalFrame frame = new WalFrame();
    private final ByteBuffer reusable;
    private ByteBuffer buffer;
    private final LogFile file;
    private final long number;
    private int written;
    private int previous;
    private int synced;

    /**
     * @param buffer reused across segments
     * @param tail the end of the file's existing records
     */
    RecordWriter(ByteBuffer buffer, LogFile file, long number, Tail tail) {
        this.reusable = buffer.clear();
        this.buffer = reusable;
        this.file = file;
        this.number = number;
        this.written = tail.offset();
        this.previous = tail.previous();
        this.synced = tail.synced();
    }

    /** Where the next record goes. */
    int offset() {
        return written + buffer.position();
    }

    /** The last record's checksum. */
    int previous() {
        return previous;
    }

    LogFile file() {
        return file;
    }

    void add(WalRecord record) throws IOException {
        var length = record.length();
        ensureCapacity(WalFrame.size(length));
        var at = buffer.position();
        buffer.position(at + WalFrame.HEADER);
        record.write(buffer);
        var fields = new WalFrame.Fields(record.type(), length, previous, synced, number, written + at);
        previous = frame.seal(buffer, at, fields);
        buffer.position(at + WalFrame.size(length));
    }

    void write() throws IOException {
        var length = buffer.position();
        if (length > 0) {
            file.write(written, buffer.flip());
            written += length;
            buffer = reusable.clear();
        }
    }

    void sync() throws IOException {
        write();
        if (synced < written) {
            file.force();
            synced = written;
        }
    }

    private void ensureCapacity(int size) throws IOException {
        if (size > buffer.remaining()) {
            write();
        }
        if (size > buffer.remaining()) {
            buffer = ByteBuffer.allocate(size);
        }
    }

    /** The append position of a segment: offset, last record's checksum and synced offset. */
    record Tail(int offset, int previous, int synced) {}
}
