package turtlelab.node.state.mvcc;

import java.util.function.Function;
import java.util.function.IntFunction;
import turtlelab.node.state.Rejection;
import turtlelab.node.storage.StoragePin;

/** A range whose keys and values stay on disk until they are read, or its rejection. */
public sealed interface RangeScan {
    /**
     * An open range. It can be read any number of times until it is closed, also after a
     * compaction.
     *
     * @param summary the result without its keys
     * @param size the number of keys to return
     */
    record Open(KvResult.Ranged summary, int size, IntFunction<KeyValue> keyValues, StoragePin pin)
            implements RangeScan, AutoCloseable {
        @Override
        public void close() {
            pin.close();
        }
    }

    record Refused(Rejection rejection) implements RangeScan {}

    /** Opens a scan that takes over the pin; otherwise the pin is released. */
    static RangeScan pinned(StoragePin pin, Function<StoragePin, RangeScan> opening) {
        RangeScan scan = null;
        try {
            scan = opening.apply(pin);
            return scan;
        } finally {
            if (!(scan instanceof Open)) {
                pin.close();
            }
        }
    }
}
