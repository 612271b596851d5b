package turtlelab.node.state.mvcc;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.storage.StorageTable;

/**
 * The table of all key versions, appended in revision order.
 *
 * <p>The table key is the first 62 bits of a version's {@link PackedRevision packed revision}. The
 * value is: kind, key and, for a put, create revision, version, lease and value.
 */
final class RevisionTable {
    private static final byte PUT = 1;
    private static final byte DELETION = 2;
    private static final int MAX_SCANNED = 4096;
    private static final long PAGE_BYTES = 256 * 1024;

    private final StorageTable table;

    RevisionTable(StorageTable table) {
        this.table = table;
    }

    /** The packed revision of an entry of the table. */
    static long packed(Bytes tableKey, Bytes stored) {
        return ByteBuffer.wrap(tableKey.raw()).getLong() << 1 | (stored.at(0) == DELETION ? 1 : 0);
    }

    void appendPut(long packed, KeyValue keyValue) {
        table.put(tableKey(packed), put(keyValue));
    }

    void appendDeletion(long packed, Bytes key) {
        table.put(tableKey(packed), deletion(key));
    }

    static Bytes put(KeyValue keyValue) {
        var key = keyValue.key();
        var value = keyValue.value();
        var numbers = varBytes(key.length())
                + varBytes(keyValue.createRevision())
                + varBytes(keyValue.version())
                + varBytes(keyValue.lease());
        var buffer = ByteBuffer.allocate(1 + numbers + key.length() + value.length());
        buffer.put(PUT);
        putVar(buffer, key.length());
        buffer.put(key.raw());
        putVar(buffer, keyValue.createRevision());
        putVar(buffer, keyValue.version());
        putVar(buffer, keyValue.lease());
        return Bytes.wrap(buffer.put(value.raw()).array());
    }

    static Bytes deletion(Bytes key) {
        var buffer =
                ByteBuffer.allocate(1 + varBytes(key.length()) + key.length()).put(DELETION);
        putVar(buffer, key.length());
        return Bytes.wrap(buffer.put(key.raw()).array());
    }

    void remove(long packed) {
        table.remove(tableKey(packed));
    }

    /** The version at a packed revision, optionally without its value; null if it is absent. */
    @Nullable
    KeyValue load(long packed, boolean withValue) {
        var stored = table.get(tableKey(packed));
        return stored == null ? null : decode(packed, stored.asByteBuffer(), withValue);
    }

    /** Visits every version in order, without values. */
    void scan(Visitor visitor) {
        for (var cursor = cursor(); cursor.next(); ) {
            var packed = cursor.packed();
            visitor.visit(packed, decode(packed, cursor.stored().asByteBuffer(), false));
        }
    }

    /** A cursor over all stored versions, in order. */
    Cursor cursor() {
        return cursorFrom(Bytes.EMPTY);
    }

    /** A cursor over the versions at or after a packed revision. */
    Cursor cursorFrom(long packed) {
        return cursorFrom(tableKey(packed));
    }

    private Cursor cursorFrom(Bytes tableKey) {
        return new Cursor(table.from(tableKey));
    }

    /** Reads the events between two positions, within limits on the bytes returned and the versions scanned. */
    KvView.HistoryPage history(long first, long last, Predicate<Bytes> keyFilter) {
        return readPage(table.from(tableKey(first)), last, keyFilter);
    }

    static KvView.HistoryPage readPage(StorageTable.Entries entries, long last, Predicate<Bytes> keyFilter) {
        var events = new ArrayList<KvView.Event>();
        long bytes = 0;
        int scanned = 0;
        for (var cursor = new Cursor(entries); cursor.next() && cursor.packed() <= last; ) {
            long packed = cursor.packed();
            if (keyFilter.test(cursor.key())) {
                events.add(
                        new KvView.Event(packed, decode(packed, cursor.stored().asByteBuffer(), true), null));
                bytes += events.getLast().estimatedSize();
            }
            if (bytes > PAGE_BYTES || ++scanned == MAX_SCANNED) {
                return new KvView.HistoryPage(events, PackedRevision.after(packed), false);
            }
        }
        return new KvView.HistoryPage(events, PackedRevision.after(last), false);
    }

    /** A cursor over the table. Call {@link #next} first. Not thread-safe. */
    static final class Cursor {
        private final StorageTable.Entries entries;
        private Bytes stored = Bytes.EMPTY;
        private long packed;

        private Cursor(StorageTable.Entries entries) {
            this.entries = entries;
        }

        /** Moves to the next version; false at the end. */
        boolean next() {
            if (!entries.next()) {
                return false;
            }
            stored = entries.value();
            packed = RevisionTable.packed(entries.key(), stored);
            return true;
        }

        long packed() {
            return packed;
        }

        long main() {
            return PackedRevision.mainOf(packed);
        }

        /** The version as it is in the table. */
        Bytes stored() {
            return stored;
        }

        Bytes key() {
            return keyOf(stored.asByteBuffer());
        }
    }

    private static Bytes keyOf(ByteBuffer stored) {
        stored.position(1);
        return bytes(stored, (int) var(stored));
    }

    /** A visitor of versions. */
    interface Visitor {
        void visit(long packed, KeyValue version);
    }

    static KeyValue decode(long packed, ByteBuffer stored, boolean withValue) {
        stored.get();
        var key = bytes(stored, (int) var(stored));
        if (PackedRevision.isDeletion(packed)) {
            return new KeyValue(key, Bytes.EMPTY, 0, PackedRevision.mainOf(packed), 0, 0);
        }
        var create = var(stored);
        var version = var(stored);
        var lease = var(stored);
        var value = withValue ? bytes(stored, stored.remaining()) : Bytes.EMPTY;
        return new KeyValue(key, value, create, PackedRevision.mainOf(packed), version, lease);
    }

    static Bytes tableKey(long packed) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(packed >>> 1).array());
    }

    private static Bytes bytes(ByteBuffer from, int length) {
        var bytes = new byte[length];
        from.get(bytes);
        return Bytes.wrap(bytes);
    }

    private static int varBytes(long number) {
        return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(number | 1), 7);
    }

    private static void putVar(ByteBuffer into, long number) {
        var rest = number;
        while ((rest & ~0x7fL) != 0) {
            into.put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        into.put((byte) rest);
    }

    private static long var(ByteBuffer from) {
        var number = 0L;
        for (int shift = 0; ; shift += 7) {
            var next = from.get();
            number |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
