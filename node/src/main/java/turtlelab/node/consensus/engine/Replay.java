package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.log.LogStore;

/**
 * The startup replay of entries that the state lacks and the engine will not hold in memory. They are read in small batches, so that the state is committed in between and memory use does not grow with the log.
 */
public final class Replay {
    private static final Logger LOG = LoggerFactory.getLogger(Replay.class);
    private static final int PIECE_ENTRIES = 2_048;
    private static final int PIECE_BYTES = 1 << 20;

    private final Applying applying;
    private final List<Entry> piece = new ArrayList<>();
    private int pieceBytes;
    private AppliedState reached;

    private Replay(Applying applying, AppliedState state) {
        this.applying = applying;
        this.reached = state;
    }

    /**
 * The apply logic, {@link ApplyWork#run}, called before the apply thread exists.
 */
    public interface Applying {
        void run(List<ApplyWork.Task> tasks, Consumer<Event> done);
    }

    /**
 * Advances the state to where the in-memory log begins, if it is not there already.
 * @return the new applied state
 * @throws IllegalStateException when entries between state and log are missing
 */
    public static AppliedState into(AppliedState state, LogStore log, Applying applying)
            throws IOException {
        var replay = new Replay(applying, state);
        log.replay(state.index() + 1, replay::add);
        replay.apply();
        if (replay.reached.index() > state.index()) {
            LOG.info(
                    "replayed entries {} to {} of the log",
                    state.index() + 1,
                    replay.reached.index());
        }
        return replay.reached;
    }

    private void add(Entry entry) {
        if (entry.index() != reached.index() + piece.size() + 1) {
            throw Recovery.missing(reached.index(), entry.index() - 1);
        }
        piece.add(entry);
        pieceBytes += entry.size();
        if (piece.size() >= PIECE_ENTRIES || pieceBytes >= PIECE_BYTES) {
            apply();
        }
    }

    private void apply() {
        if (piece.isEmpty()) {
            return;
        }
        var last = piece.getLast().position();
        applying.run(
                List.of(new ApplyWork.Task.Apply(List.copyOf(piece))),
                event -> {
                    if (event instanceof Event.Applied applied) {
                        reached = new AppliedState(last, applied.membership());
                    }
                });
        piece.clear();
        pieceBytes = 0;
    }
}
