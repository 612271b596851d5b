package turtlelab.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;

/** Tests that interrupting a reader of the state never affects other threads. */
class InterruptedReadersTest {
    private static final int KEYS = 2_500;
    private static final int MIN_ROUNDS = 60;
    private static final int MAX_ROUNDS = 10_000;
    private static final int MIN_INTERRUPTED_READS = 500;
    private static final Bytes LARGE = Bytes.utf8("x".repeat(10_000));

    @TempDir
    private Path folder;

    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final AtomicInteger interruptedReads = new AtomicInteger();
    private volatile boolean done;

    /** Pages that were just written can stay in memory, so the file is opened anew. It is larger than the cache. */
    @Test
    void threadsThatAreInterruptedAllTheTimeReadWhileOthersReadAndCommit() throws Exception {
        try (var storage = filled()) {
            storage.sync();
        }
        try (var storage = Storage.open(folder.resolve("state.mv"))) {
            var readers = new ArrayList<Thread>();
            for (int i = 0; i < 4; i++) {
                readers.add(reader(storage, i, Thread.ofPlatform()));
                readers.add(reader(storage, -i, Thread.ofVirtual()));
            }
            for (int round = 1; needsRound(round); round++) {
                readers.subList(0, 6).forEach(Thread::interrupt);
                int number = round;
                assertThatCode(() -> write(storage, number)).doesNotThrowAnyException();
            }
            done = true;
            for (var reader : readers) {
                reader.join();
            }
            assertThat(failure.get()).isNull();
            assertThat(interruptedReads.get()).isGreaterThanOrEqualTo(MIN_INTERRUPTED_READS);
        }
    }

    /** The apply and sync threads may be interrupted in mid-operation at shutdown. */
    @Test
    void anInterruptedThreadOpensChangesShrinksAndClosesTheFile() throws IOException {
        Thread.currentThread().interrupt();
        try (var storage = filled()) {
            storage.rewrite(1 << 20);
            storage.compactChunks();
            storage.commit(new SnapshotMetadata(1, 1, Bytes.EMPTY));
            storage.sync();
            storage.shrink(storage.metadata());
            assertThat(storage.table("t").get(key(7))).isEqualTo(LARGE);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    /** On a busy machine, the writer can finish its rounds before any interrupted reader has had the CPU. */
    private boolean needsRound(int round) {
        if (failure.get() != null || round > MAX_ROUNDS) {
            return false;
        }
        return round <= MIN_ROUNDS || interruptedReads.get() < MIN_INTERRUPTED_READS;
    }

    private static void write(Storage storage, int round) {
        storage.table("t").put(key(round), LARGE);
        storage.commit(new SnapshotMetadata(round, 1, Bytes.EMPTY));
        storage.sync();
        storage.compactChunks();
    }

    private Storage filled() throws IOException {
        var storage = Storage.open(folder.resolve("state.mv"));
        for (int i = 0; i < KEYS; i++) {
            storage.table("t").put(key(i), LARGE);
            if (i % 500 == 0) {
                storage.commit(SnapshotMetadata.ORIGIN);
            }
        }
        storage.commit(SnapshotMetadata.ORIGIN);
        return storage;
    }

    @SuppressWarnings("ThreadPriorityCheck") // Virtual threads are not preempted, so they have to yield.
    private Thread reader(Storage storage, int seed, Thread.Builder builder) {
        var random = new SplittableRandom(seed);
        return builder.start(() -> {
            while (!done && failure.get() == null) {
                boolean interrupted = Thread.currentThread().isInterrupted();
                try (var _ = storage.pin()) {
                    var found = storage.table("t").get(key(random.nextInt(KEYS)));
                    assertThat(found).isEqualTo(LARGE);
                    if (interrupted) {
                        interruptedReads.incrementAndGet();
                    }
                } catch (Throwable broken) {
                    failure.compareAndSet(null, broken);
                }
                // On one core, a virtual thread that never yields starves the one that is next in line for a monitor.
                Thread.yield();
            }
        });
    }

    private static Bytes key(int number) {
        return Bytes.utf8("%08d".formatted(number));
    }
}
