package turtlelab.node.state.mvcc;

import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * The table layout of a {@link KvStore}, for code that reads or fills the tables without opening
 * the store.
 */
public final class KvTables {
    /** One entry for each {@link Version}. */
    public static final String REVISIONS = "kv.revisions";

    /** Numbers of eight bytes; each may be missing. */
    public static final String META = "kv.meta";

    /** The store's revision is this, or that of the newest version if that is greater. */
    public static final Bytes REVISION = Bytes.utf8("revision");

    /** The compacted revision. Opening the store resumes an unfinished compaction. */
    public static final Bytes COMPACTED = Bytes.utf8("compacted");

    private KvTables() {}

    /**
     * A put or a deletion.
     *
     * @param packed its revision: see {@link PackedRevision}
     */
    public record Version(long packed, KeyValue keyValue) {
        /** Decodes a table entry. */
        public static Version of(Bytes key, Bytes value) {
            var packed = RevisionTable.packed(key, value);
            return new Version(packed, RevisionTable.decode(packed, value.asByteBuffer(), true));
        }

        public Bytes entryKey() {
            return RevisionTable.tableKey(packed);
        }

        public Bytes entryValue() {
            return PackedRevision.isDeletion(packed)
                    ? RevisionTable.deletion(keyValue.key())
                    : RevisionTable.put(keyValue);
        }
    }

    /** The newest revision in one entry of any table; 0 if it has none or is damaged. */
    public static long revisionIn(String table, Bytes key, Bytes value) {
        if (table.equals(REVISIONS) && key.length() == Long.BYTES && !value.isEmpty()) {
            return PackedRevision.mainOf(RevisionTable.packed(key, value));
        }
        var isRevision = table.equals(META) && key.equals(REVISION);
        return isRevision && value.length() == Long.BYTES ? value.asByteBuffer().getLong() : 0;
    }
}
