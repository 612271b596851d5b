package turtlelab.labctl.lab.diagnosis;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.NodeData;

/**
 * A reader of etcd's WAL that tells whether it alone has the member's whole history, so that etcd can build its
 * database again. A WAL is a series of frames: a little-endian length, a protobuf record, and padding. Each record has
 * the CRC of the data of all records so far.
 */
public final class EtcdWalReader {
    private static final int ENTRY = 2;
    private static final int SNAPSHOT = 5;
    private static final int MAX_RECORD_BYTES = 64 << 20;

    private final CRC32C crc = new CRC32C();
    private long lastIndex;

    /** The first three fields of a protobuf message, which are all that these messages need. */
    private record Fields(long first, long second, long third, ByteBuffer bytes) {}

    EtcdWalReader() {}

    /** Why the WAL of this stopped etcd is not enough; empty if it is. */
    public static Optional<String> findGap(NodeData data) {
        var segments = data.listWalSegments();
        if (segments.isEmpty() || !segments.getFirst().toString().endsWith("0-0000000000000000.wal")) {
            return Optional.of("its first segment is gone");
        }
        var reader = new EtcdWalReader();
        try {
            var folder = Files.createTempDirectory("labctl-wal");
            try {
                for (var segment : segments) {
                    var copy = data.copy(segment, folder);
                    var gap = reader.readSegment(copy);
                    Files.delete(copy);
                    if (gap.isPresent()) {
                        return gap;
                    }
                }
            } finally {
                FileTree.remove(folder);
            }
        } catch (IOException | LabException e) {
            return Optional.of("it cannot be read: " + e.getMessage());
        }
        return reader.lastIndex == 0 ? Optional.of("it has no entry") : Optional.empty();
    }

    /** Reads the next segment, and returns what is wrong with it. */
    Optional<String> readSegment(Path file) throws IOException {
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            for (long frame = readLength(in); frame != 0; frame = readLength(in)) {
                long length = frame & ~(0xffL << 56);
                int padding = frame < 0 ? (int) (frame >>> 56) & 7 : 0;
                if (length > MAX_RECORD_BYTES) {
                    return describeDamage();
                }
                var gap = accept(parse(ByteBuffer.wrap(in.readNBytes((int) length + padding), 0, (int) length)));
                if (gap.isPresent()) {
                    return gap;
                }
            }
            return Optional.empty();
        } catch (BufferUnderflowException | IndexOutOfBoundsException _) { // a record is cut off, or is none
            return describeDamage();
        }
    }

    /** Returns 0 where the preallocated rest of the file begins, and at its end. */
    private static long readLength(InputStream in) throws IOException {
        var bytes = in.readNBytes(Long.BYTES);
        return bytes.length == 0
                ? 0
                : ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }

    /**
     * A record has its type, its CRC and its data. An entry has its index third, and a snapshot index and term first.
     */
    private Optional<String> accept(Fields record) {
        crc.update(record.bytes().duplicate());
        if (record.second() != crc.getValue()) {
            return describeDamage();
        }
        if (record.first() == ENTRY) {
            long index = parse(record.bytes()).third();
            if (index > lastIndex + 1) {
                return Optional.of("it lacks the entries %d to %d".formatted(lastIndex + 1, index - 1));
            }
            lastIndex = index;
        } else if (record.first() == SNAPSHOT) {
            var snapshot = parse(record.bytes());
            // No leader has the term 1, so only a restore writes such a snapshot.
            if (snapshot.second() == 1 || snapshot.first() > lastIndex) {
                return Optional.of("its member got keys from a snapshot, which no entry has");
            }
        }
        return Optional.empty();
    }

    private Optional<String> describeDamage() {
        return Optional.of("it is damaged after entry " + lastIndex);
    }

    private static Fields parse(ByteBuffer message) {
        var numbers = new long[4];
        var bytes = ByteBuffer.allocate(0);
        while (message.hasRemaining()) {
            long tag = readVarint(message);
            long value = readVarint(message);
            if ((tag & 7) != 0) {
                bytes = message.slice(message.position(), (int) value);
                message.position(message.position() + (int) value);
            } else if (tag >>> 3 < numbers.length) {
                numbers[(int) (tag >>> 3)] = value;
            }
        }
        return new Fields(numbers[1], numbers[2], numbers[3], bytes);
    }

    private static long readVarint(ByteBuffer message) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = message.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
