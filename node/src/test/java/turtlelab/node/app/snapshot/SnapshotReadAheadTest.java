package turtlelab.node.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.StateSnapshotSink;

@Timeout(60)
class SnapshotReadAheadTest {
    private static final Bytes LARGE = Bytes.wrap(new byte[200_000]);

    private final List<String> heard = new ArrayList<>();
    private final AtomicInteger read = new AtomicInteger();

    @Test
    void theSinkGetsEverythingInOrderOnTheCallersThread() throws IOException {
        var caller = Thread.currentThread();
        var sink = sink(() -> assertThat(Thread.currentThread()).isSameAs(caller));

        SnapshotReadAhead.run(it -> writeTo(it, 7), sink, () -> {});

        assertThat(heard).containsExactly("header", "t", "0", "1", "2", "3", "4", "5", "6");
    }

    @Test
    void theReadingIsNeverMoreThanAFewBatchesAhead() throws IOException {
        var sink = sink(() -> assertThat(read.get() - heard.size()).isLessThan(15));

        SnapshotReadAhead.run(it -> writeTo(it, 500), sink, () -> {});

        assertThat(read).hasValue(500);
    }

    @Test
    void aReadFailureIsThrownToTheCaller() {
        var damage = new IOException("page 7 is empty");
        SnapshotReadAhead.Source damaged = it -> {
            writeTo(it, 4);
            throw damage;
        };

        assertThatThrownBy(() -> SnapshotReadAhead.run(damaged, sink(() -> {}), () -> {}))
                .isSameAs(damage);
    }

    @Test
    void aFullDiskStopsTheReader() {
        var full = new IllegalStateException("no space left");
        var sink = sink(() -> {
            throw full;
        });

        assertThatThrownBy(() -> SnapshotReadAhead.run(it -> writeTo(it, 500), sink, () -> {}))
                .isSameAs(full);
        assertThat(read).hasValueLessThan(20);
    }

    private void writeTo(StateSnapshotSink sink, int entries) throws IOException {
        sink.header(SnapshotMetadata.ORIGIN);
        sink.table("t");
        for (int i = 0; i < entries; i++) {
            read.incrementAndGet();
            sink.entry(Bytes.utf8(String.valueOf(i)), LARGE);
        }
    }

    private StateSnapshotSink sink(Runnable atEachEntry) {
        return new StateSnapshotSink() {
            @Override
            public void header(SnapshotMetadata mark) {
                heard.add("header");
            }

            @Override
            public void table(String name) {
                heard.add(name);
            }

            @Override
            public void entry(Bytes key, Bytes value) {
                heard.add(key.utf8());
                atEachEntry.run();
            }
        };
    }
}
