package turtlelab.node.storage;

import java.nio.ByteBuffer;
import turtlelab.node.base.Bytes;

/**
 * An undo record for a partly flushed change, which consists of exactly the entries of one table
 * from a key on. It is stored with the parts so that recovery can remove them; see {@link
 * Storage#commitPart}.
 */
public record UnfinishedChange(String table, Bytes from) {
    Bytes encoded() {
        var name = Bytes.utf8(table);
        var buffer = ByteBuffer.allocate(Integer.BYTES + name.length() + from.length());
        buffer.putInt(name.length()).put(name.raw()).put(from.raw());
        return Bytes.wrap(buffer.array());
    }

    /** The inverse of {@link #encoded}. */
    static UnfinishedChange decoded(Bytes encoded) {
        var buffer = encoded.asByteBuffer();
        var name = new byte[buffer.getInt()];
        buffer.get(name);
        var from = new byte[buffer.remaining()];
        buffer.get(from);
        return new UnfinishedChange(Bytes.wrap(name).utf8(), Bytes.wrap(from));
    }
}
