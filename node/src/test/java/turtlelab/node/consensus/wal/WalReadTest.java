package turtlelab.node.consensus.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.base.ByteMutator;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.sim.disk.SimulatedDisk;

/** Tests reading a WAL: its entries while it runs, and damaged segments at startup. */
class WalReadTest {
    private static final long TERM = 3;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void theLeadersEntriesAreReadInOrderAndNeverThoseThatTheyReplaced(int seed) throws IOException {
        var random = new SplittableRandom(seed);
        try (var wal = WalFixtures.open(new SimulatedDisk())) {
            wal.append(null, WalFixtures.entries(1, 200, TERM - 1));
            var written = new ArrayList<>(List.of(WalFixtures.entry(100, TERM)));
            wal.append(null, List.copyOf(written));
            var read = new ArrayList<>(written);
            for (int step = 0; step < 300; step++) {
                written.add(WalFixtures.entry(
                        written.getLast().index() + 1, TERM, random.nextInt(1 << random.nextInt(1, 13))));
                wal.append(null, List.of(written.getLast()));
                if (random.nextInt(4) == 0) {
                    read.addAll(wal.read(new LogStore.EntryRange(
                            read.getLast().position(), written.getLast().index(), random.nextInt(8_000))));
                    wal.release(read.getLast().index());
                }
            }
            read.addAll(
                    wal.read(new LogStore.EntryRange(read.getLast().position(), Long.MAX_VALUE, Integer.MAX_VALUE)));
            assertThat(read).isEqualTo(written);
        }
    }

    @Test
    void releasedEntriesAreNotSkippedOver() throws IOException {
        try (var wal = WalFixtures.open(new SimulatedDisk())) {
            wal.append(null, WalFixtures.entries(1, 200, TERM));
            var range = new LogStore.EntryRange(new LogPosition(1, TERM), 3, 1_000);
            assertThat(wal.read(range)).isEqualTo(WalFixtures.entries(2, 3, TERM));
            wal.release(150);
            assertThat(wal.read(range)).isEmpty();
        }
    }

    @Test
    void aDamagedSegmentGivesAPrefixOfItsEntriesOrIsRefused() throws IOException {
        var entries = WalFixtures.entries(1, 20, TERM);
        try (var wal = new Wal(FileLogDirectory.open(folder), WalFixtures.SEGMENT)) {
            for (var entry : entries) {
                wal.append(null, List.of(entry));
                wal.sync();
            }
        }
        var segment = folder.resolve(new SegmentName(0, 1).file());
        ByteMutator.fuzz(List.of(Files.readAllBytes(segment)), 500, bytes -> {
            Files.write(segment, bytes);
            try (var directory = FileLogDirectory.open(folder)) {
                var found = Objects.requireNonNull(WalRecovery.read(directory, WalRules.STRICT, Long.MAX_VALUE))
                        .recovered()
                        .entries();
                assertThat(found).isEqualTo(entries.subList(0, found.size()));
                return true;
            } catch (WalCorruptedException _) {
                return false;
            }
        });
    }
}
