package turtlelab.node.state.mvcc;

import java.util.function.Predicate;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.RetainedRows;

/**
 * The key versions that were published and not compacted at one moment. They stay readable through compactions and
 * snapshot installs until this is closed, which its owner does once. Positions are packed revisions. Thread-safe.
 */
public final class PinnedVersions implements AutoCloseable {
    private final RetainedRows.Reader rows;

    PinnedVersions(RetainedRows.Reader rows) {
        this.rows = rows;
    }

    public KeyValue load(long position) {
        return RevisionTable.decode(position, loadStored(position, true).asByteBuffer(), true);
    }

    Bytes loadStored(long position, boolean withValue) {
        var stored = rows.get(RevisionTable.tableKey(position));
        return withValue ? stored : RevisionTable.put(RevisionTable.decode(position, stored.asByteBuffer(), false));
    }

    /** Reads a page of events as {@link KvView#history} does. */
    public KvView.HistoryPage history(long first, long last, Predicate<Bytes> keyFilter) {
        return rows.scan(RevisionTable.tableKey(first), entries -> RevisionTable.readPage(entries, last, keyFilter));
    }

    /** Whether a compaction or a snapshot has come since, whose disk space this pin holds back. */
    public boolean holdsSpace() {
        return rows.holdsSpace();
    }

    @Override
    public void close() {
        rows.close();
    }
}
