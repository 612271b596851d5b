package turtlelab.node.consensus.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.StateMachine;

/**
 * A state machine that lists all commands, durable at once; its snapshot is one command per line.
 */
public final class ListMachine implements StateMachine {
    private List<String> commands = new ArrayList<>();
    private AppliedState applied = AppliedState.NOTHING;
    private volatile Consumer<String> applying = _ -> {};
    private volatile @Nullable Boolean stoppedCleanly;

    public synchronized List<String> commands() {
        return List.copyOf(commands);
    }

    public synchronized long applied() {
        return applied.position().index();
    }

    @Override
    public synchronized AppliedState recovered() {
        return applied;
    }

    @Override
    public boolean isQuick(RaftEntry entry) {
        return true;
    }

    /** Sets an action to run in the middle of each command. */
    public void whileApplying(Consumer<String> action) {
        applying = action;
    }

    /** Whether the engine stopped cleanly; null while it runs. */
    public @Nullable Boolean stoppedCleanly() {
        return stoppedCleanly;
    }

    @Override
    public void stopped(boolean clean) {
        stoppedCleanly = clean;
    }

    @Override
    public synchronized void apply(RaftEntry entry) {
        if (entry.kind() == EntryKind.COMMAND) {
            applying.accept(entry.data().utf8());
            commands.add(entry.data().utf8());
        }
        applied = new AppliedState(entry.position(), applied.membership());
    }

    @Override
    public synchronized void changeMembership(RaftEntry entry, AppliedChange change, Membership membership) {
        applied = new AppliedState(entry.position(), membership);
    }

    @Override
    public void endOfBatch() {}

    @Override
    public long durableIndex() {
        return applied();
    }

    @Override
    public synchronized RaftSnapshotReader capture() {
        return new Snapshot(
                new RaftSnapshotMeta(applied.position(), applied.membership()),
                ByteBuffer.wrap(String.join("\n", commands).getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public RaftSnapshotWriter receive(RaftSnapshotMeta metadata) {
        return new Incoming(metadata);
    }

    @Override
    public void roleChanged(RoleChange change) {}

    private synchronized void restore(RaftSnapshotMeta metadata, String snapshot) {
        commands = new ArrayList<>(snapshot.isEmpty() ? List.of() : List.of(snapshot.split("\n")));
        applied = new AppliedState(metadata.position(), metadata.membership());
    }

    private record Snapshot(RaftSnapshotMeta metadata, ByteBuffer bytes) implements RaftSnapshotReader {
        @Override
        public int read(ByteBuffer into) {
            if (!bytes.hasRemaining()) {
                return -1;
            }
            int count = Math.min(into.remaining(), bytes.remaining());
            into.put(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            return count;
        }

        @Override
        public void close() {}
    }

    private final class Incoming implements RaftSnapshotWriter {
        private final RaftSnapshotMeta metadata;
        private final ByteArrayOutputStream snapshot = new ByteArrayOutputStream();

        Incoming(RaftSnapshotMeta metadata) {
            this.metadata = metadata;
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            var copy = new byte[bytes.remaining()];
            bytes.get(copy);
            snapshot.write(copy);
        }

        @Override
        public void seal() {}

        @Override
        public void install() {
            restore(metadata, snapshot.toString(StandardCharsets.UTF_8));
        }

        @Override
        public void close() {}
    }
}
