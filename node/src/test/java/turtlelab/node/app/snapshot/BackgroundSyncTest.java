package turtlelab.node.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BackgroundSyncTest {

    private final AtomicLong written = new AtomicLong();
    private final AtomicInteger syncs = new AtomicInteger();

    @Test
    void theDiskIsSyncedOnlyWhenAStepMoreHasBeenWritten() {
        var disk = new BackgroundSync(written::get, syncs::incrementAndGet);
        assertThat(syncsAt(BackgroundSync.STEP_BYTES - 1, disk)).isZero();
        assertThat(syncsAt(BackgroundSync.STEP_BYTES, disk)).isOne();
        assertThat(syncsAt(BackgroundSync.STEP_BYTES + 1, disk)).isOne();
        assertThat(syncsAt(2 * BackgroundSync.STEP_BYTES, disk)).isEqualTo(2);
    }

    private int syncsAt(long bytes, BackgroundSync disk) {
        written.set(bytes);
        disk.syncIfDue();
        disk.close();
        return syncs.get();
    }

    @Test
    void aSlowDiskHoldsUpNoWriterAndGetsOneSyncAtATime() {
        var slow = new Semaphore(0);
        Runnable sync = () -> {
            slow.acquireUninterruptibly();
            syncs.incrementAndGet();
        };
        try (var disk = new BackgroundSync(written::get, sync)) {
            for (int step = 0; step < 5; step++) {
                written.addAndGet(BackgroundSync.STEP_BYTES);
                disk.syncIfDue();
            }
            slow.release(5);
        }
        assertThat(syncs).hasValue(1);
    }

    @Test
    void aFailedSyncIsLeftToTheFinalOneToReport() {
        Runnable failing = () -> {
            syncs.incrementAndGet();
            throw new IllegalStateException("the disk is full");
        };
        assertThat(syncsAt(BackgroundSync.STEP_BYTES, new BackgroundSync(written::get, failing)))
                .isOne();
    }
}
