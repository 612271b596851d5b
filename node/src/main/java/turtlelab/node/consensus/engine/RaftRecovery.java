package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.util.List;
import turtlelab.node.base.DataLossException;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.raft.RaftInitialState;
import turtlelab.node.consensus.wal.LogStore;

/** The startup step that reconciles the log with the state. */
public final class RaftRecovery {
    private RaftRecovery() {}

    /**
     * The initial Raft state, once {@link LogReplay} has advanced the state machine. State that is
     * ahead of the log, or not in it, is a snapshot installed just before a crash: the log restarts
     * after it. The recovered log is synced before use, since it may have been written but not
     * synced.
     *
     * @throws IllegalStateException when entries between state and log are missing
     */
    public static RaftInitialState start(LogStore store, AppliedState state) throws IOException {
        var found = store.recovered();
        var position = state.position();
        if (position.index() < found.start().index()) {
            throw missing(position.index(), found.start().index());
        }
        var hard = found.hardState();
        long term = Math.max(hard.term(), position.term());
        if (termAt(found, position.index()) != position.term()) {
            var vote = term == hard.term() ? hard.vote() : HardState.INITIAL.vote();
            var restarted = new HardState(term, vote, position.index());
            store.restart(position, restarted);
            return new RaftInitialState(restarted, position, List.of(), state);
        }
        store.sync();
        long commit = Math.max(hard.commit(), position.index());
        long known = Math.min(commit, found.last().index());
        return FirstEntry.withheld(new RaftInitialState(
                new HardState(hard.term(), hard.vote(), known), found.start(), found.entries(), state));
    }

    static DataLossException missing(long state, long log) {
        return new DataLossException(
                "state ends at entry %d, but the log begins after %d: one of them is lost".formatted(state, log));
    }

    private static long termAt(LogStore.Recovered found, long index) {
        if (index == found.start().index()) {
            return found.start().term();
        }
        long offset = index - found.start().index() - 1;
        return offset < found.entries().size()
                ? found.entries().get((int) offset).term()
                : -1;
    }

    /**
     * The rule that a member that started with state never sends the cluster's first entry. A
     * follower without it has nothing and gets a snapshot, since the entries may be incomplete:
     * restored data is in no entry, and logs restored by older versions begin with bootstrap
     * entries like any other, so they cannot be recognized.
     */
    static final class FirstEntry {
        private FirstEntry() {}

        /** The same start with a log that begins after the first entry, once that is applied. */
        static RaftInitialState withheld(RaftInitialState start) {
            var applied = start.applied().position();
            var entries = start.entries();
            if (!start.start().equals(LogPosition.ORIGIN) || applied.index() == 0) {
                return start;
            }
            return new RaftInitialState(
                    start.hardState(),
                    entries.getFirst().position(),
                    entries.subList(1, entries.size()),
                    start.applied());
        }
    }
}
