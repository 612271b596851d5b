package turtlelab.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.sim.disk.SimulatedFolder;

class StateSnapshotTest {
    private static final SnapshotMetadata LEADERS = new SnapshotMetadata(100, 4, Bytes.utf8("three members"));
    private static final SnapshotMetadata OWN = new SnapshotMetadata(10, 2, Bytes.utf8("one member"));
    private static final Bytes KEY = Bytes.utf8("key");

    @TempDir
    private Path folder;

    private Storage leader;
    private Storage follower;

    @BeforeEach
    void open() throws IOException {
        leader = Storage.open(folder.resolve("leader"));
        for (int i = 0; i < 300; i++) {
            leader.table("a").put(Bytes.utf8("k" + i), Bytes.utf8("v".repeat(i)));
        }
        leader.table("b").put(KEY, Bytes.EMPTY);
        leader.table("empty").clear();
        follower = Storage.open(folder.resolve("follower"));
        follower.table("a").put(KEY, Bytes.utf8("old"));
        follower.commit(OWN);
        follower.sync();
    }

    @AfterEach
    void close() {
        leader.close();
        follower.close();
    }

    @Test
    void aSnapshotMakesTheFollowerEqual() throws IOException {
        follower = installed(snapshot(leader, 777));
        assertThat(follower.metadata()).isEqualTo(LEADERS);
        assertThat(follower.durable()).isEqualTo(LEADERS);
        assertThat(snapshot(follower, 1000)).isEqualTo(snapshot(leader, 64));
        follower.close();
        follower = Storage.open(folder.resolve("follower"));
        assertThat(follower.metadata()).isEqualTo(LEADERS);
        assertThat(follower.table("a").count()).isEqualTo(300);
    }

    @Test
    void anInstalledSnapshotKeepsTheOwnerAndRecordsItsIndex() throws IOException {
        var own = new StateFileOrigin(new ClusterId(7), new MemberId(2), 0);
        leader.setProvenance(new StateFileOrigin(new ClusterId(7), new MemberId(1), 0));
        follower.setProvenance(own);

        follower = installed(snapshot(leader, 777));

        assertThat(follower.provenance()).contains(own.withSnapshot(LEADERS.index()));
    }

    @Test
    void aSnapshotShowsTheMomentItWasTaken() {
        var snapshot = leader.snapshot(LEADERS);
        var expected = ByteBuffer.wrap(snapshot(leader, 4096));
        for (int round = 0; round < 20; round++) {
            for (int i = 0; i < 300; i++) {
                leader.table("a").put(Bytes.utf8("k" + i), Bytes.utf8("changed" + round));
            }
            leader.compactChunks();
            leader.commit(new SnapshotMetadata(101 + round, 4, Bytes.EMPTY));
            leader.sync();
        }
        leader.table("b").clear();
        assertThat(ByteBuffer.wrap(read(snapshot, 100))).isEqualTo(expected);
    }

    @Test
    void aSnapshotTruncatedAnywhereIsRefusedAndTheOldStateStays() throws IOException {
        var whole = snapshot(leader, 4096);
        for (int length = 0; length < whole.length; length += 1 + length / 50) {
            assertRefused(Arrays.copyOf(whole, length));
        }
        assertRefused(Arrays.copyOf(whole, whole.length - 1));
        assertRefused(Arrays.copyOf(whole, whole.length + 1));
        assertThat(follower.table("a").get(KEY)).isEqualTo(Bytes.utf8("old"));
        assertThat(follower.metadata()).isEqualTo(OWN);
    }

    @Test
    void aSnapshotWithAnyBitFlippedIsRefused() throws IOException {
        var whole = snapshot(leader, 4096);
        var random = new Random(3);
        for (int i = 0; i < 200; i++) {
            var damaged = whole.clone();
            var position = i < 60 ? i : random.nextInt(whole.length);
            damaged[position] ^= (byte) (1 << random.nextInt(8));
            assertRefused(damaged);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSnapshotOnAFullDiskIsRefusedWithTheReasonAndLeavesNoFile(int writes) throws IOException {
        var disk = new SimulatedFolder();
        var done = new AtomicInteger();
        disk.setFaults(what -> {
            if (what.startsWith("write state.mv.incoming") && done.getAndIncrement() >= writes) {
                throw new IOException("No space left on device");
            }
        });
        var place = disk.open();
        try (var old = Storage.open(place, "state.mv")) {
            assertThatThrownBy(() -> receive(old, ByteBuffer.wrap(snapshot(leader, 777))))
                    .isInstanceOf(IOException.class)
                    .hasRootCauseMessage("No space left on device");
            assertThat(place.list()).containsExactly("state.mv");
        }
    }

    private static void receive(Storage old, ByteBuffer bytes) throws IOException {
        try (var writer = StateSnapshotWriter.replacing(old, LEADERS)) {
            writer.write(bytes);
            writer.seal();
        }
    }

    @Test
    void aSnapshotOfAnotherPositionIsRefused() throws IOException {
        var bytes = snapshot(leader, 4096);
        var later = new SnapshotMetadata(101, 4, LEADERS.membership());
        try (var writer = StateSnapshotWriter.replacing(follower, later)) {
            assertThatThrownBy(() -> writer.write(ByteBuffer.wrap(bytes))).hasMessageContaining("index 100, not 101");
        }
    }

    /**
     * Every file that a crash can leave behind during a transfer: the old state, or the new one.
     */
    @Test
    void aCrashDuringATransferLeavesTheOldStateUntilTheRename() throws IOException {
        var whole = snapshot(leader, 4096);
        var writer = StateSnapshotWriter.replacing(follower, LEADERS);
        for (int from = 0; from < whole.length; from += 10_000) {
            writer.write(ByteBuffer.wrap(whole, from, Math.min(10_000, whole.length - from)));
            assertSurvivor(OWN);
        }
        var installed = writer.install();
        follower.close();
        follower = installed;
        assertSurvivor(LEADERS);
    }

    @Test
    void leftoversOfInterruptedTransfersAreRemovedAtAStart() throws IOException {
        StateSnapshotWriter.replacing(follower, LEADERS).write(ByteBuffer.wrap(snapshot(leader, 4096), 0, 20_000));
        var left = folder.resolve("copy.incoming-1");
        Files.copy(folder.resolve("follower.incoming-1"), left);
        var ofOldVersions = Files.createFile(folder.resolve("copy.incoming"));
        Storage.open(folder.resolve("copy")).close();
        assertThat(left).doesNotExist();
        assertThat(ofOldVersions).doesNotExist();
        assertThat(folder.resolve("follower.incoming-1")).exists();
    }

    /** The first transfer's writer may close it late. */
    @Test
    void theSecondOfTwoTransfersIsInstalledAlthoughTheFirstIsClosedMeanwhile() throws IOException {
        var bytes = snapshot(leader, 4096);
        var first = StateSnapshotWriter.replacing(follower, LEADERS);
        try (var second = StateSnapshotWriter.replacing(follower, LEADERS)) {
            first.write(ByteBuffer.wrap(bytes, 0, 20_000));
            first.close();
            second.write(ByteBuffer.wrap(bytes));
            var old = follower;
            follower = second.install();
            old.close();
        }
        assertThat(follower.table("a").count()).isEqualTo(300);
        assertThat(filesOf("follower")).containsExactly("follower");
    }

    @Test
    void aReaderOfTheReplacedStateReadsOnToItsEnd() throws IOException {
        var pin = follower.pin();
        var next = installed(snapshot(leader, 4096));
        follower.retire();
        assertThat(follower.table("a").get(KEY)).isEqualTo(Bytes.utf8("old"));
        pin.close();
        assertThatThrownBy(() -> follower.pin()).isInstanceOf(StorageRetiredException.class);
        follower = next;
    }

    private Storage installed(byte[] bytes) throws IOException {
        try (var writer = StateSnapshotWriter.replacing(follower, LEADERS)) {
            for (int from = 0; from < bytes.length; from += 333) {
                writer.write(ByteBuffer.wrap(bytes, from, Math.min(333, bytes.length - from)));
            }
            return writer.install();
        }
    }

    private void assertRefused(byte[] bytes) throws IOException {
        try (var writer = StateSnapshotWriter.replacing(Storage.inMemory(), LEADERS)) {
            assertThatThrownBy(() -> {
                        writer.write(ByteBuffer.wrap(bytes));
                        writer.install();
                    })
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("damaged");
        }
    }

    private void assertSurvivor(SnapshotMetadata metadata) throws IOException {
        var copy = folder.resolve("copy");
        Files.write(copy, Files.readAllBytes(folder.resolve("follower")));
        try (var survivor = Storage.open(copy)) {
            assertThat(survivor.metadata()).isEqualTo(metadata);
        }
    }

    private static byte[] snapshot(Storage storage, int chunkSize) {
        return read(storage.snapshot(LEADERS), chunkSize);
    }

    private static byte[] read(StateSnapshotReader snapshot, int chunkSize) {
        try (snapshot) {
            var all = ByteBuffer.allocate(1 << 20);
            var piece = ByteBuffer.allocate(chunkSize);
            while (snapshot.read(piece) >= 0) {
                all.put(piece.flip());
                piece.clear();
            }
            return Arrays.copyOf(all.array(), all.position());
        }
    }

    private List<String> filesOf(String name) {
        return Stream.of(folder.toFile().list())
                .filter(file -> file.startsWith(name))
                .toList();
    }
}
