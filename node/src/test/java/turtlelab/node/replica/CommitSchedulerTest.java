package turtlelab.node.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.concurrent.ThreadWorkerFactory;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.sim.disk.SimulatedFolder;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/** Tests when the state file is written, and what happens to the node when that fails. */
class CommitSchedulerTest {
    private final SimulatedFolder disk = new SimulatedFolder();
    private final List<String> told = new ArrayList<>();
    private int syncs;

    /** The OS reports a failure only once: the next sync would succeed and data would be lost. */
    @Test
    void aFailedSyncIsFatalForAnyCaller() throws IOException {
        var storage = Storage.open(disk.open(), "state.mv");
        var keeper = new CommitScheduler(
                storage, ThreadWorkerFactory.INSTANCE, new ManualNodeTime(), new RecordingHandler());
        keeper.commit(new SnapshotMetadata(7, 1, Bytes.EMPTY));
        disk.setFaults(this::failOnce);
        assertThat(catchThrowable(keeper::syncNow)).as("who asked is told").isNotNull();
        assertThat(told).as("and so is the node").hasSize(1);
        keeper.close();
        assertThat(syncs).isEqualTo(1);
        assertThat(keeper.durableIndex()).isLessThan(7);
    }

    private void failOnce(String operation) throws IOException {
        if (operation.startsWith("sync") && ++syncs == 1) {
            throw new IOException("a bad sector");
        }
    }

    private final class RecordingHandler implements FatalHandler {
        @Override
        public void failed(String what, Throwable cause) {
            told.add(what);
        }

        @Override
        public void removed() {}
    }
}
