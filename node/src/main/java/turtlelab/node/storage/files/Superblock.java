package turtlelab.node.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.h2.mvstore.DataUtils;
import org.jspecify.annotations.Nullable;

/**
 * A pointer to the chunk of the commit that recovery starts from. It begins with MVStore's own
 * header, so that MVStore's tools can open the file too.
 *
 * @param version of the commit, 0 for an empty file
 * @param chunk the chunk's id
 * @param block the chunk's position
 * @param unsynced the extents that must be intact for the commit to be valid
 */
record Superblock(long version, int chunk, long block, List<Extent> unsynced) {
    static final int BLOCK = 4096;
    static final Superblock EMPTY = new Superblock(0, 0, 0, List.of());

    private static final int HEADER = 256;
    private static final int FIXED = HEADER + 2 * Long.BYTES + 3 * Integer.BYTES;

    /** The maximum number of extents that fit into this many bytes. */
    static int maxExtents(int bytes) {
        return (bytes - FIXED) / Extent.BYTES;
    }

    /** A run of blocks and the checksum of their content. */
    record Extent(int block, int blocks, int sum) {
        private static final int BYTES = 3 * Integer.BYTES;

        static Extent of(long position, ByteBuffer bytes) {
            int blocks = (bytes.remaining() + BLOCK - 1) / BLOCK;
            return new Extent((int) (position / BLOCK), blocks, Superblock.sum(bytes));
        }

        int end() {
            return block + blocks;
        }

        long position() {
            return (long) block * BLOCK;
        }

        int length() {
            return blocks * BLOCK;
        }

        boolean isIn(StateFile file) throws IOException {
            if ((long) end() * BLOCK > file.size()) {
                return false;
            }
            var found = ByteBuffer.allocate(length());
            file.read(position(), found);
            return Superblock.sum(found.flip()) == sum;
        }
    }

    Superblock with(List<Extent> written) {
        return new Superblock(version, chunk, block, written);
    }

    boolean isIntact(StateFile file) throws IOException {
        for (var extent : unsynced) {
            if (!extent.isIn(file)) {
                return false;
            }
        }
        return true;
    }

    /** One of the two header blocks, as MVStore expects it. */
    byte[] header() {
        var fields = new HashMap<String, Object>();
        fields.put("H", 2);
        fields.put("blockSize", BLOCK);
        fields.put("format", 3);
        fields.put("created", 0);
        if (version > 0) {
            fields.put("version", version);
            fields.put("chunk", chunk);
            fields.put("block", block);
        }
        var text = DataUtils.appendMap(new StringBuilder(), fields);
        var summed = text.toString().getBytes(StandardCharsets.ISO_8859_1);
        DataUtils.appendMap(text, "fletcher", DataUtils.getFletcher32(summed, 0, summed.length));
        return text.append(",\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    ByteBuffer encoded() {
        var buffer = ByteBuffer.allocate(FIXED + unsynced.size() * Extent.BYTES);
        buffer.put(header()).position(HEADER);
        buffer.putLong(version).putInt(chunk).putLong(block).putInt(unsynced.size());
        for (var extent : unsynced) {
            buffer.putInt(extent.block).putInt(extent.blocks).putInt(extent.sum);
        }
        return buffer.putInt(sum(buffer.duplicate().flip())).flip();
    }

    /** Accepts any bytes; null if they are invalid or a torn write. */
    static @Nullable Superblock decoded(ByteBuffer slot) {
        var from = slot.position();
        slot.position(from + HEADER);
        var version = slot.getLong();
        var chunk = slot.getInt();
        var block = slot.getLong();
        var count = slot.getInt();
        if (count < 0 || count > maxExtents(slot.limit() - from)) {
            return null;
        }
        var unsynced = Stream.generate(() -> new Extent(slot.getInt(), slot.getInt(), slot.getInt()))
                .limit(count)
                .toList();
        var sum = sum(slot.duplicate().flip().position(from));
        return slot.getInt() == sum ? new Superblock(version, chunk, block, unsynced) : null;
    }

    private static int sum(ByteBuffer bytes) {
        var sum = new CRC32C();
        sum.update(bytes.duplicate());
        return (int) sum.getValue();
    }
}
