package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.wal.LogStore;

/**
 * The startup replay of entries that the state lacks and the engine will not hold in memory. They
 * are read in small batches, so that the state is committed in between and memory use does not grow
 * with the log.
 */
public final class LogReplay {
    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);
    private static final int BATCH_ENTRIES = 2_048;
    private static final int BATCH_BYTES = 1 << 20;

    private final BatchApplier applier;
    private final List<RaftEntry> batch = new ArrayList<>();
    private int batchBytes;
    private AppliedState reached;

    private LogReplay(BatchApplier applier, AppliedState state) {
        this.applier = applier;
        this.reached = state;
    }

    /** The apply logic, {@link ApplyWorker#run}, called before the apply thread exists. */
    public interface BatchApplier {
        void run(List<ApplyWorker.Task> tasks, Consumer<EngineEvent> done);
    }

    /**
     * Advances the state to where the in-memory log begins, if it is not there already.
     *
     * @return the new applied state
     * @throws IllegalStateException when entries between state and log are missing
     */
    public static AppliedState into(AppliedState state, LogStore log, BatchApplier applier) throws IOException {
        var replay = new LogReplay(applier, state);
        log.replay(state.index() + 1, replay::add);
        replay.apply();
        if (replay.reached.index() > state.index()) {
            LOG.info("replayed entries {} to {} of the log", state.index() + 1, replay.reached.index());
        }
        return replay.reached;
    }

    private void add(RaftEntry entry) {
        if (entry.index() != reached.index() + batch.size() + 1) {
            throw RaftRecovery.missing(reached.index(), entry.index() - 1);
        }
        batch.add(entry);
        batchBytes += entry.size();
        if (batch.size() >= BATCH_ENTRIES || batchBytes >= BATCH_BYTES) {
            apply();
        }
    }

    private void apply() {
        if (batch.isEmpty()) {
            return;
        }
        var last = batch.getLast().position();
        applier.run(List.of(new ApplyWorker.Task.Apply(List.copyOf(batch))), event -> {
            if (event instanceof EngineEvent.Applied applied) {
                reached = new AppliedState(last, applied.membership());
            }
        });
        batch.clear();
        batchBytes = 0;
    }
}
