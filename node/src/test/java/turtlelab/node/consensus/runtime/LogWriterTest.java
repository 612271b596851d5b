package turtlelab.node.consensus.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.engine.EngineEvent;
import turtlelab.node.consensus.engine.LogWorker;
import turtlelab.node.consensus.raft.log.DiskTask;
import turtlelab.node.consensus.wal.LogStore;
import turtlelab.node.replica.ManualNodeTime;

/** Tests whether the log is written inline or on the executor. */
final class LogWriterTest {
    private static final String WAL_THREAD = "wal";

    private final ManualNodeTime time = new ManualNodeTime();
    private final RecordingLog log = new RecordingLog();
    private final BlockingQueue<EngineEvent> done = new LinkedBlockingQueue<>();
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());
    private final LogWriter writer =
            new LogWriter(new LogWorker(log), time, done::add, 16, (thread, _) -> failures.add(thread));
    private long number;

    @AfterEach
    void stop() throws InterruptedException {
        assertThat(writer.stop(TestTimeouts.millis(20_000))).isTrue();
    }

    @Test
    void theFirstWriteGoesToTheExecutorSinceDiskLatencyIsUnknown() throws Exception {
        writer.start();
        write(true);
        awaitDone(1);
        assertThat(log.writers).containsExactly(WAL_THREAD);
    }

    @Test
    void aSingleWriteToAQuickDiskIsDoneAtOnce() throws Exception {
        writer.start();
        write(true);
        awaitDone(1);
        awaitInline(); // the executor reports before it is idle again
        assertThat(log.writers.getLast()).isEqualTo(Thread.currentThread().getName());
        assertThat(failures).isEmpty();
    }

    @Test
    void aBusyCallersWriteGoesToTheExecutor() throws Exception {
        writer.start();
        write(true);
        awaitDone(1);
        awaitInline();
        write(false);
        awaitDone(1);
        assertThat(log.writers.getLast()).isEqualTo(WAL_THREAD);
    }

    @Test
    void aSlowDiskUsesTheExecutorUntilItIsQuickAgain() throws Exception {
        writer.start();
        write(true);
        awaitDone(1);
        awaitInline();
        log.syncNanos = LogWriter.QUICK_NANOS;
        write(true);
        awaitDone(1);
        assertThat(log.writers.getLast()).isEqualTo(Thread.currentThread().getName());
        log.syncNanos = 0;
        write(true);
        awaitDone(1);
        assertThat(log.writers.getLast()).isEqualTo(WAL_THREAD);
        awaitInline();
        assertThat(log.writers.getLast()).isEqualTo(Thread.currentThread().getName());
    }

    @Test
    void writesQueuedOnTheExecutorComeFirst() throws Exception {
        write(true); // the executor has not started, so it stays busy
        write(true);
        assertThat(log.writers).isEmpty();
        writer.start();
        awaitDone(1);
        assertThat(log.order).startsWith(1L);
    }

    @Test
    void anInlineFailureIsThrownToTheCaller() throws Exception {
        writer.start();
        write(true);
        awaitDone(1);
        awaitInline();
        log.broken = true;
        assertThatThrownBy(() -> write(true)).isInstanceOf(IOException.class).hasMessage("broken");
        log.broken = false;
    }

    private void write(boolean idle) throws IOException {
        var hardState = new HardState(++number, MemberId.NONE, 0);
        writer.accept(new LogWorker.Task.Persist(new DiskTask.Write(number, hardState, List.of())));
        writer.dispatch(idle);
    }

    /** Writes until it happens inline, which it must once the executor is idle. */
    private void awaitInline() {
        eventually(
                "a write happens inline",
                () -> {
                    write(true);
                    awaitDone(1);
                    return log.writers.getLast();
                },
                Thread.currentThread().getName()::equals);
    }

    private void awaitDone(int reports) throws InterruptedException {
        for (int i = 0; i < reports; i++) {
            assertThat(done.poll(TestTimeouts.seconds(10), TimeUnit.SECONDS)).isInstanceOf(EngineEvent.Persisted.class);
        }
    }

    /** A log that records the syncing thread and has a configurable latency. */
    private final class RecordingLog implements LogStore {
        private final List<String> writers = Collections.synchronizedList(new ArrayList<>());
        private final List<Long> order = Collections.synchronizedList(new ArrayList<>());
        private volatile long syncNanos;
        private volatile boolean broken;

        @Override
        public Recovered recovered() {
            return Recovered.NOTHING;
        }

        @Override
        public void replay(long from, Consumer<RaftEntry> reader) {}

        @Override
        public void append(@Nullable HardState hardState, List<RaftEntry> entries) {
            if (hardState != null) {
                order.add(hardState.term());
            }
        }

        @Override
        public void sync() throws IOException {
            if (broken) {
                throw new IOException("broken");
            }
            writers.add(Thread.currentThread().getName());
            time.advance(Duration.ofNanos(syncNanos));
        }

        @Override
        public List<RaftEntry> read(EntryRange range) {
            return List.of();
        }

        @Override
        public void release(long upToIndex) {}

        @Override
        public void restart(LogPosition position, HardState hardState) {}

        @Override
        public void close() {}
    }
}
