package turtlelab.node.consensus.wal;

import java.io.IOException;
import turtlelab.node.base.DataLossException;

/**
 * An exception for damage to synced WAL data: the node cannot know what it has acknowledged and
 * must not start. Nothing was changed.
 */
public final class WalCorruptedException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
     * @param path the path of the file
     * @param offset the offset of the first damaged record
     */
    public WalCorruptedException(String path, long offset, String reason) {
        super("write-ahead log damaged: %s at offset %d: %s. Nothing was changed. %s"
                .formatted(path, offset, reason, DataLossException.REPAIR));
    }
}
