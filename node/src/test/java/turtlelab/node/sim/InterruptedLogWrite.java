package turtlelab.node.sim;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import turtlelab.node.consensus.engine.LogWorker;
import turtlelab.node.consensus.wal.LogStore;
import turtlelab.node.sim.disk.SimulatedDisk;

/** Runs log tasks until a simulated power loss at a random disk operation. */
final class InterruptedLogWrite {
    private InterruptedLogWrite() {}

    static void run(LogStore store, List<LogWorker.Task> tasks, SimulatedDisk disk, SplittableRandom random) {
        var steps = new int[] {random.nextInt(4)};
        disk.setFaults(_ -> {
            if (steps[0]-- == 0) {
                throw new PowerLossException();
            }
        });
        try {
            new LogWorker(store).run(tasks, _ -> {});
        } catch (PowerLossException | IOException _) {
            // the process is gone, so the result is irrelevant
        }
    }

    /** Thrown to abort the write at the moment of a power loss. */
    private static final class PowerLossException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
