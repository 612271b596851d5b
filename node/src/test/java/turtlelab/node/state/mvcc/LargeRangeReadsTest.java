package turtlelab.node.state.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.storage.CountingFolder;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.files.DiskFolder;

/** Tests the cost of a range whose keys were written in random order and exceed the page cache. */
class LargeRangeReadsTest {
    private static final int KEYS = 120_000;
    private static final int VALUE_BYTES = 300;

    @TempDir
    private Path folder;

    private final AtomicLong reads = new AtomicLong();

    @Test
    void itTakesFarFewerReadsThanItHasKeys() throws IOException {
        try (var storage =
                Storage.open(new CountingFolder(new DiskFolder(folder), reads, new AtomicLong()), "state.mv")) {
            var store = KvStore.open(storage);
            var numbers = IntStream.range(0, KEYS).boxed().collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(numbers, new Random(1));
            for (int i = 0; i < KEYS; i++) {
                var key = Bytes.of(numbers.get(i));
                store.apply(new Operation.Put(
                        key, Bytes.wrap(Arrays.copyOf(key.raw(), VALUE_BYTES)), 0, false, false, false));
                if (i % 10_000 == 9_999) {
                    storage.commit(SnapshotMetadata.ORIGIN);
                }
            }
            store.publish();
            reads.set(0);
            var all = new Operation.Range(new KeyRange(Bytes.of(0), Bytes.of(KEYS)), RangeOptions.asOf(0));
            try (var scan = (RangeScan.Open) store.view().scan(all, ResponseBudget.UNLIMITED)) {
                long next = 0;
                for (var found : scan) {
                    assertThat(found.value().asByteBuffer().getLong()).isEqualTo(next++);
                    if (next % 4_000 == 0) {
                        System.gc(); // MVStore keeps weak references to evicted pages
                    }
                }
                assertThat(next).isEqualTo(KEYS);
            }
            assertThat(reads.get()).isStrictlyBetween(0L, KEYS / 6L);
        }
    }
}
