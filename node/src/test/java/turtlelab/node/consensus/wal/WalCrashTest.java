package turtlelab.node.consensus.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.node.consensus.wal.WalFixtures.entries;
import static turtlelab.node.consensus.wal.WalFixtures.open;
import static turtlelab.node.consensus.wal.WalFixtures.state;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.sim.disk.DiskFaultHook;
import turtlelab.node.sim.disk.SimulatedDisk;

/** Tests power loss at every step: synced data survives, and nothing unwritten appears. */
class WalCrashTest {
    private int torn;

    @Test
    void aCrashAtAnyStepLosesNothingSynced() throws IOException {
        var steps = 0;
        for (int step = 1; !survives(step, 0); step++) {
            for (int seed = 1; seed < 20; seed++) {
                survives(step, seed);
            }
            steps = step;
        }
        assertThat(steps).as("steps enumerated").isGreaterThan(45);
        assertThat(torn).as("torn tails met").isPositive();
    }

    /** Runs create, rotate, release and restart; true if the run finished before the crash. */
    private boolean survives(int crashAt, int seed) throws IOException {
        var disk = new SimulatedDisk();
        var model = new WalModel();
        var steps = new int[] {0};
        disk.setFaults(_ -> {
            if (++steps[0] == crashAt) {
                throw new PowerLossException();
            }
        });
        var context = "crash at step %d, seed %d".formatted(crashAt, seed);
        try {
            runLifecycle(disk, model);
            return true;
        } catch (PowerLossException _) {
            recover(disk, model, new SplittableRandom(seed), context);
            return false;
        }
    }

    private static void runLifecycle(SimulatedDisk disk, WalModel model) throws IOException {
        try (var wal = open(disk)) {
            var writer = new MirroredWriter(wal, model);
            writer.append(state(1, 0), entries(1, 3, 1));
            writer.sync();
            writer.append(null, entries(4, 40, 1));
            writer.append(state(2, 5), entries(30, 80, 2));
            writer.sync();
            writer.release(60);
            writer.append(state(2, 70), List.of());
            writer.restart(new LogPosition(75, 3), state(3, 75));
            writer.append(null, entries(76, 79, 3));
            writer.sync();
        }
        try (var wal = open(disk)) {
            wal.append(null, entries(80, 80, 3));
            model.append(null, entries(80, 80, 3));
        }
        model.synced();
    }

    @Test
    void randomRunsWithManyCrashesLoseNothingSynced() throws IOException {
        for (int seed = 1; seed <= 300; seed++) {
            randomRun(seed);
        }
        assertThat(torn).as("torn tails met").isGreaterThan(50);
    }

    private void randomRun(int seed) throws IOException {
        var random = new SplittableRandom(seed);
        var disk = new SimulatedDisk();
        var model = new WalModel();
        for (int life = 0; life < 6; life++) {
            disk.setFaults(_ -> {
                switch (random.nextInt(120)) {
                    case 0 -> throw new PowerLossException();
                    case 1 -> throw new IOException("fails");
                    default -> {}
                }
            });
            try (var wal = open(disk)) {
                wal.recovered();
                var writer = new MirroredWriter(wal, model);
                for (int i = 0; i < 40; i++) {
                    writer.randomStep(random);
                }
            } catch (PowerLossException | IOException _) {
                // expected; the next iteration recovers
            }
            recover(disk, model, random, "seed " + seed + " life " + life);
        }
    }

    private void recover(SimulatedDisk disk, WalModel model, SplittableRandom random, String context)
            throws IOException {
        disk.setFaults(DiskFaultHook.NONE);
        if (random.nextInt(8) == 0) {
            disk.kill();
        } else {
            disk.losePower(random);
        }
        try (var wal = open(disk)) {
            torn += wal.truncatedTornTail() ? 1 : 0;
            var found = wal.recovered();
            model.check(found, context);
            model.resumeFrom(found);
        }
        disk.losePower(random);
        try (var wal = open(disk)) {
            var found = wal.recovered();
            model.check(found, context + ", once more");
            assertThat(WalFixtures.readInParts(disk, random.nextInt(2_000)))
                    .as(context + ", in parts")
                    .isEqualTo(found.entries());
        }
    }

    /** A writer to both the log and the model. Started writes may survive; synced ones must. */
    private record MirroredWriter(Wal wal, WalModel model) {
        void append(@Nullable HardState hardState, List<RaftEntry> entries) throws IOException {
            model.append(hardState, entries);
            wal.append(hardState, entries);
        }

        void sync() throws IOException {
            wal.sync();
            model.synced();
        }

        void release(long upTo) throws IOException {
            model.release(upTo);
            wal.release(upTo);
        }

        void restart(LogPosition position, HardState hardState) throws IOException {
            model.restart(position, hardState);
            wal.restart(position, hardState);
            model.synced();
        }

        void randomStep(SplittableRandom random) throws IOException {
            var now = model.now();
            var last = now.last().index();
            var term = Math.max(now.hardState().term(), 1) + (random.nextInt(6) == 0 ? 1 : 0);
            var floor =
                    Math.max(now.start().index(), Math.min(last, now.hardState().commit()));
            switch (random.nextInt(12)) {
                case 0, 1, 2, 3, 4 -> {
                    var from = random.nextInt(4) == 0 ? random.nextLong(floor, last + 1) + 1 : last + 1;
                    var to = from + random.nextInt(random.nextInt(10) == 0 ? 60 : 5);
                    append(random.nextBoolean() ? state(term, floor) : null, entries(from, to, term));
                }
                case 5 -> append(state(term, random.nextLong(floor, last + 1)), List.of());
                case 6 -> {
                    sync();
                    release(floor);
                }
                case 7 -> {
                    if (random.nextInt(6) == 0) {
                        var to = new LogPosition(last + random.nextInt(10), term);
                        restart(to, state(term, to.index()));
                    }
                }
                default -> sync();
            }
        }
    }

    /** A simulated power loss. */
    private static final class PowerLossException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
