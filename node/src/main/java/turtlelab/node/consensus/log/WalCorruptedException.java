package turtlelab.node.consensus.log;

import java.io.IOException;
import turtlelab.node.base.DataLossException;

/**
 * An exception for damage to synced WAL data: the node cannot know what it has acknowledged and must not start. Nothing was changed.
 */
public final class WalCorruptedException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
 * 
 * @param place the path of the file
 * @param offset the offset of the first damaged record
 */
    public WalCorruptedException(String place, long offset, String what) {
        super(
                "write-ahead log damaged: %s at offset %d: %s. Nothing was changed. %s"
                        .formatted(place, offset, what, DataLossException.REPAIR));
    }
}
