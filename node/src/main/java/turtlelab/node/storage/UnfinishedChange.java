package turtlelab.node.storage;

import turtlelab.node.base.Bytes;

/**
 * An undo record for a partly flushed change, which consists of exactly the entries of one table
 * from a key on. Releases up to 0.3.0 stored it with the parts, so that recovery can remove them.
 */
record UnfinishedChange(String table, Bytes from) {

    static UnfinishedChange decoded(Bytes encoded) {
        var buffer = encoded.asByteBuffer();
        var name = new byte[buffer.getInt()];
        buffer.get(name);
        var from = new byte[buffer.remaining()];
        buffer.get(from);
        return new UnfinishedChange(Bytes.wrap(name).utf8(), Bytes.wrap(from));
    }
}
