package turtlelab.node.state.mvcc;

import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.node.state.Rejection;

/** A range whose keys and values stay on disk until they are read, or its rejection. */
public sealed interface RangeScan {
    /**
     * An open range. It can be read any number of times until it is closed, also after a
     * compaction.
     */
    final class Open implements RangeScan, AutoCloseable, Iterable<KeyValue> {
        private final KvResult.Ranged summary;
        private final Supplier<VersionPrefetcher> versions;
        private final PinnedVersions pin;

        Open(KvResult.Ranged summary, Supplier<VersionPrefetcher> versions, PinnedVersions pin) {
            this.summary = summary;
            this.versions = versions;
            this.pin = pin;
        }

        /** The result without its keys. */
        public KvResult.Ranged summary() {
            return summary;
        }

        @Override
        public Iterator<KeyValue> iterator() {
            return versions.get();
        }

        /** Visits all keys in no particular order, which is much faster. */
        public void forEachUnordered(Consumer<KeyValue> visitor) {
            versions.get().forEachUnordered(visitor);
        }

        @Override
        public void close() {
            pin.close();
        }
    }

    record Refused(Rejection rejection) implements RangeScan {}

    /** Opens a scan that takes over the pin; otherwise the pin is released. */
    static RangeScan pinned(PinnedVersions pin, Function<PinnedVersions, RangeScan> opening) {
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
