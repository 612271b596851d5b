package turtlelab.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.base.Bytes;
import turtlelab.node.sim.disk.DiskFaultHook;
import turtlelab.node.sim.disk.SimulatedFolder;
import turtlelab.node.storage.files.ByteArrayType;

/**
 * Injects a kill or power loss before every write, sync, truncate, rename and delete. The recovered
 * state must be consistent and include all acknowledged commits. More seeds: {@code
 * -Dstorage.seeds=500}.
 */
class StorageCrashTest {
    private static final int FIRST = Integer.getInteger("storage.first", 0);
    private static final int SEEDS = Integer.getInteger("storage.seeds", ThoroughMode.times(2, 4));
    private static final int RUNS = 4;
    private static final int STEPS = 30;
    private static final int SHORT_RUNS = 10;

    private SplittableRandom random = new SplittableRandom();
    private SimulatedFolder disk = new SimulatedFolder();
    private int crashes;

    /** Crashes a process and returns the index that must survive. */
    private interface Crash {
        long of(SimulatedFolder disk, CrashScript script);
    }

    private static long kill(SimulatedFolder disk, CrashScript script) {
        disk.kill();
        return script.committed();
    }

    private long losePower(SimulatedFolder disk, CrashScript script) {
        disk.losePower(random);
        return script.durable();
    }

    @Test
    void aProcessMayBeKilledAtAnyMoment() {
        runSeeds(script -> runToTheEnd(script, StorageCrashTest::kill));
        assertThat(crashes).isGreaterThan(SEEDS * 100);
    }

    @Test
    void thePowerMayGoAtAnyMoment() {
        runSeeds(script -> runToTheEnd(script, this::losePower));
        assertThat(crashes).isGreaterThan(SEEDS * 100);
    }

    @Test
    void aProcessMayBeKilledInTheMiddleOfAWrite() {
        runSeeds(script -> runWithEarlyCrashes(script, () -> disk.kill(), StorageCrashTest::kill));
    }

    @Test
    void thePowerMayGoAgainAndAgain() {
        runSeeds(script -> runWithEarlyCrashes(script, () -> disk.kill(), this::losePower));
    }

    @Test
    void aSingleDiskFailureLosesNoAcknowledgedCommit() {
        runSeeds(script -> runWithEarlyCrashes(script, StorageCrashTest::refuse, this::losePower));
    }

    /** The next process finds it all in the page cache, and its first sync has nothing to write. */
    @Test
    void whatAFailedSyncHasLeftInMemoryIsWrittenByTheNextStart() {
        runSeeds(script -> {
            for (int run = 0; run < SHORT_RUNS; run++) {
                runUntil(script, StorageCrashTest::refuse, StorageCrashTest::kill);
                script.restart(disk, losePower(disk, script));
            }
        });
    }

    /** After a start that found nothing, the first sync must not make stale content durable. */
    @Test
    void aNewFileSurvivesRepeatedPowerLoss() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            var random = new SplittableRandom(seed);
            var disk = new SimulatedFolder();
            long durable = 0;
            for (int run = 0; run < 5; run++) {
                var storage = Storage.open(disk.open(), "state");
                assertThat(storage.metadata().index()).as("seed %d", seed).isGreaterThanOrEqualTo(durable);
                for (int i = random.nextInt(4); i > 0; i--) {
                    storage.table("t").put(Bytes.utf8("k" + i), Bytes.utf8("v" + run));
                    storage.commit(new SnapshotMetadata(storage.metadata().index() + 1, 1, Bytes.EMPTY));
                    durable = random.nextInt(3) == 0 ? storage.sync().index() : durable;
                }
                disk.losePower(random);
            }
        }
    }

    @Test
    void aLegacyFileSurvivesACrashOfTheFirstUpgradedProcess(@TempDir Path folder) throws IOException {
        var file = folder.resolve("old");
        try (var old = new MVStore.Builder().fileName(file.toString()).open()) {
            var meta = old.openMap(
                    "storage.meta",
                    new MVMap.Builder<byte[], byte[]>()
                            .keyType(ByteArrayType.TYPE)
                            .valueType(ByteArrayType.TYPE));
            meta.put(Bytes.utf8("format").raw(), Bytes.utf8("1").raw());
            meta.put(
                    Bytes.utf8("mark").raw(),
                    new SnapshotMetadata(7, 1, Bytes.EMPTY).encoded().raw());
            old.commit();
        }
        for (boolean power : new boolean[] {false, true}) {
            var disk = new SimulatedFolder();
            disk.put("state", Files.readAllBytes(file));
            var operations = new int[1];
            disk.setFaults(_ -> operations[0]++);
            Storage.open(disk.open(), "state");
            for (int at = 0; at <= operations[0]; at++) {
                var struck = new SimulatedFolder();
                struck.put("state", Files.readAllBytes(file));
                var left = new int[] {at};
                struck.setFaults(_ -> {
                    if (left[0]-- == 0) {
                        struck.kill();
                    }
                });
                try {
                    Storage.open(struck.open(), "state");
                } catch (IOException | MVStoreException _) {
                    // it was killed
                }
                if (power) {
                    struck.losePower(new SplittableRandom(at));
                }
                struck.setFaults(DiskFaultHook.NONE);
                try (var again = Storage.open(struck.open(), "state")) {
                    assertThat(again.metadata().index())
                            .as("after operation %d", at)
                            .isEqualTo(7);
                }
            }
        }
    }

    private static void refuse() throws IOException {
        throw new IOException("No space left on device");
    }

    private interface Run {
        void of(CrashScript script) throws IOException;
    }

    private void runSeeds(Run run) {
        for (int seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                random = new SplittableRandom(seed);
                disk = new SimulatedFolder();
                var script = new CrashScript(seed, disk.open());
                for (int i = 0; i < RUNS; i++) {
                    run.of(script);
                }
            } catch (AssertionError | IOException | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /** Crashes a copy of the disk at every operation. */
    private void runToTheEnd(CrashScript script, Crash crash) throws IOException {
        disk.setFaults(_ -> {
            var copy = disk.copy();
            script.check(copy, crash.of(copy, script)).close();
            crashes++;
        });
        for (int step = 0; step < STEPS; step++) {
            script.step();
        }
        disk.setFaults(DiskFaultHook.NONE);
        script.restart(disk, crash.of(disk, script));
    }

    private interface Event {
        void happen() throws IOException;
    }

    private void runWithEarlyCrashes(CrashScript script, Event event, Crash crash) throws IOException {
        for (int run = 0; run < SHORT_RUNS; run++) {
            runUntil(script, event, crash);
        }
    }

    /** Injects a fault at one operation, tearing the write. */
    private void runUntil(CrashScript script, Event event, Crash crash) throws IOException {
        var operations = new int[] {random.nextInt(1, 2 << random.nextInt(8))};
        disk.tearWrites(random);
        disk.setFaults(_ -> {
            if (--operations[0] == 0) {
                event.happen();
            }
        });
        try {
            for (int step = 0; step < 4 * STEPS && operations[0] > 0; step++) {
                script.step();
            }
        } catch (MVStoreException | IOException _) {
            // the end of the process
        }
        disk.setFaults(DiskFaultHook.NONE);
        script.restart(disk, crash.of(disk, script));
    }
}
