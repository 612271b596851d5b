package turtlelab.node.storage.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * The CRC32C of an MVStore chunk, whose pages have none of their own. It is a last field in the
 * padding of the chunk's footer, which MVStore and earlier releases ignore.
 */
final class ChunkChecksum {
    private static final int FOOTER_BYTES = 128;
    private static final int READ_BYTES = 256 << 10;
    private static final String FIELD = ",crc32c:";

    /** What a chunk's checksum shows. */
    enum Finding {
        INTACT,
        DAMAGED,
        /** An earlier release wrote the chunk. */
        ABSENT
    }

    private ChunkChecksum() {}

    /** Adds the checksum to a whole chunk, without changing the buffer's position. */
    static void addTo(ByteBuffer chunk) {
        int footerAt = chunk.limit() - FOOTER_BYTES;
        var sum = new CRC32C();
        sum.update(chunk.duplicate().limit(footerAt));
        var footer = ISO_8859_1.decode(chunk.slice(footerAt, FOOTER_BYTES)).toString();
        chunk.put(footerAt + footer.stripTrailing().length(), field(sum).getBytes(ISO_8859_1));
    }

    /** Reads a chunk from the file, in pieces, and compares it with its checksum. */
    static Finding verify(StateFile file, Superblock.Extent chunk) throws IOException {
        long footerAt = chunk.position() + chunk.length() - FOOTER_BYTES;
        if (footerAt + FOOTER_BYTES > file.size()) {
            return Finding.DAMAGED;
        }
        var buffer = ByteBuffer.allocate(Math.min(READ_BYTES, chunk.length()));
        file.read(footerAt, buffer.limit(FOOTER_BYTES));
        var footer = ISO_8859_1.decode(buffer.flip()).toString();
        if (!footer.contains(FIELD)) {
            return Finding.ABSENT;
        }
        var sum = new CRC32C();
        for (long at = chunk.position(); at < footerAt; at += buffer.limit()) {
            file.read(at, buffer.clear().limit((int) Math.min(buffer.capacity(), footerAt - at)));
            sum.update(buffer.flip());
        }
        return footer.contains(field(sum)) ? Finding.INTACT : Finding.DAMAGED;
    }

    private static String field(CRC32C sum) {
        return FIELD + HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
