package turtlelab.node.storage.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.sim.disk.SimulatedFolder;

class ChunkFileTest {
    private static final String FILE = "state.mv";

    private final SimulatedFolder disk = new SimulatedFolder();
    private MVStore store;
    private ChunkFile file;

    /** The ways in which MVStore writes on its own. */
    enum OwnWrite {
        COMMIT,
        TRY_COMMIT,
        COMPACT,
        SYNC,
        CLOSE,
        CLOSE_AND_COMPACT,
        MUCH_MEMORY;

        void in(MVStore store) {
            switch (this) {
                case COMMIT -> store.commit();
                case TRY_COMMIT -> store.tryCommit();
                case COMPACT -> store.compact(100, 1 << 20);
                case SYNC -> store.sync();
                case CLOSE -> store.close();
                case CLOSE_AND_COMPACT -> store.close(100);
                case MUCH_MEMORY -> {
                    for (int i = 0; i < 5_000; i++) {
                        store.openMap("t").put("much" + i, "x".repeat(1_000));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void nothingThatMvStoreWritesByItselfIsFoundByTheNextStart(OwnWrite write) throws IOException {
        open(new MVStore.Builder().autoCommitBufferSize(64));
        store.openMap("t").put("a", "committed");
        file.commit();
        store.openMap("t").put("a", "changed");
        try {
            write.in(store);
        } catch (RuntimeException _) {
            // a rejection is also acceptable
        }
        disk.kill();
        open(new MVStore.Builder());
        assertThat(store.openMap("t")).hasSize(1).containsEntry("a", "committed");
        file.commit();
    }

    @Test
    void aFileInWhichNothingWasEverSyncedIsOpenedAgainAndAgain() throws IOException {
        for (int seed = 0; seed < 50; seed++) {
            disk.wipe();
            var random = new SplittableRandom(seed);
            for (int life = 0; life < 4; life++) {
                open(new MVStore.Builder());
                file.sync();
                store.openMap("t").put("life", life);
                file.commit();
                disk.losePower(random);
            }
        }
    }

    @Test
    void uncommittedDataIsNotMoved() throws IOException {
        open(new MVStore.Builder());
        store.openMap("t").put("a", "never committed");
        assertThatThrownBy(() -> store.compactFile(100)).isInstanceOf(IllegalStateException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "sync", "truncate"})
    void afterAFailureEverythingFails(String operation) throws IOException {
        open(new MVStore.Builder());
        store.openMap("t").put("large", "x".repeat(100_000));
        file.commit();
        store.openMap("t").put("large", "small");
        file.commit();
        file.sync();
        var failures = new AtomicInteger();
        disk.setFaults(next -> {
            if (next.startsWith(operation) && failures.getAndIncrement() == 0) {
                throw new IOException("Input/output error");
            }
        });
        store.openMap("t").put("a", "b");
        assertThatThrownBy(this::commitAndSync).hasMessageContaining("Input/output error");
        assertThatThrownBy(() -> file.sync()).isInstanceOf(MVStoreException.class);
        assertThatThrownBy(() -> file.truncate(0)).hasMessageContaining("Input/output error");
        assertThat(failures).hasValue(1);
    }

    private void commitAndSync() {
        file.commit();
        file.sync();
        file.truncate(file.size() - 1);
    }

    /** A file written before superblocks existed, as left by a kill. */
    @Test
    void aFileOfMvStoreItselfIsOpenedAndGoesOn(@TempDir Path folder) throws IOException {
        var name = folder.resolve(FILE);
        var random = new SplittableRandom(1);
        for (int life = 0; life < 20; life++) {
            var old = new MVStore.Builder()
                    .fileName(name.toString())
                    .autoCommitDisabled()
                    .open();
            old.setRetentionTime(0);
            for (int i = 0; i < 30; i++) {
                old.openMap("t").put("k" + random.nextInt(100), "x".repeat(random.nextInt(2_000)));
                old.openMap("t").put("life", life + "/" + i);
                old.commit();
            }
            old.closeImmediately();
            open(new DiskFolder(folder), new MVStore.Builder());
            assertThat(store.openMap("t")).containsEntry("life", life + "/29");
            file.sync();
            store.openMap("t").put("life", "new");
            file.commit();
            store.closeImmediately();
            open(new DiskFolder(folder), new MVStore.Builder());
            assertThat(store.openMap("t")).containsEntry("life", "new");
            file.sync();
            store.closeImmediately();
        }
    }

    private void open(MVStore.Builder builder) throws IOException {
        open(disk.open(), builder);
    }

    private void open(StateFolder folder, MVStore.Builder builder) throws IOException {
        file = new ChunkFile(folder.open(FILE), FILE, 1);
        store = builder.adoptFileStore(file).autoCommitDisabled().open();
    }
}
