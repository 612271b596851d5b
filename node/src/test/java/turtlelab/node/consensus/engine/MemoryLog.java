package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.wal.LogStore;

/** An in-memory log that outlives an engine and can be made to fail. */
public final class MemoryLog implements LogStore {
    private final List<RaftEntry> entries = new ArrayList<>();
    private HardState hardState = HardState.INITIAL;
    private LogPosition start = LogPosition.ORIGIN;
    private volatile boolean broken;

    public void breakDown() {
        broken = true;
    }

    @Override
    public synchronized Recovered recovered() {
        return new Recovered(hardState, start, List.copyOf(entries));
    }

    /** There is nothing to add: all entries are in memory. */
    @Override
    public void replay(long from, Consumer<RaftEntry> reader) {}

    @Override
    public synchronized void append(@Nullable HardState newHardState, List<RaftEntry> added) throws IOException {
        check();
        hardState = newHardState == null ? hardState : newHardState;
        if (!added.isEmpty()) {
            long first = added.getFirst().index();
            while (!entries.isEmpty() && entries.getLast().index() >= first) {
                entries.removeLast();
            }
            entries.addAll(added);
        }
    }

    @Override
    public synchronized List<RaftEntry> read(EntryRange range) {
        long next = range.previous().index() + 1;
        return entries.stream()
                .filter(it ->
                        it.index() == next && it.term() == range.previous().term())
                .toList();
    }

    @Override
    public void sync() throws IOException {
        check();
    }

    @Override
    public synchronized void release(long upTo) {
        while (!entries.isEmpty() && entries.getFirst().index() <= upTo) {
            start = entries.removeFirst().position();
        }
    }

    @Override
    public synchronized void restart(LogPosition position, HardState newHardState) {
        entries.clear();
        start = position;
        hardState = newHardState;
    }

    @Override
    public void close() {}

    private void check() throws IOException {
        if (broken) {
            throw new IOException("the disk is broken");
        }
    }
}
