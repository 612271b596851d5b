package turtlelab.node.consensus.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.SnapshotMark;
import turtlelab.node.consensus.SnapshotReader;
import turtlelab.node.consensus.SnapshotWriter;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.raft.Input;
import turtlelab.node.consensus.raft.RaftConfig;

/**
 * One member's snapshot transfers over fake ports: sent messages are recorded, and background tasks wait until {@link #work} runs them. All incoming data goes to a single buffer, like a file with a fixed name.
 */
final class SnapshotEnd implements StateMachine {
    final Deque<Message> sent = new ArrayDeque<>();
    final List<Input> told = new ArrayList<>();
    final SnapshotTraffic traffic;
    private final byte[] state;
    private final Deque<SnapshotWork.Task> snapshots = new ArrayDeque<>();
    private final Deque<ApplyWork.Task> apply = new ArrayDeque<>();
    private final SnapshotWork snapshotting;
    private final ApplyWork applying = new ApplyWork(this, AppliedState.NOTHING);
    private @Nullable ByteArrayOutputStream incoming;
    private byte[] installed = {};
    private boolean full;

    SnapshotEnd(long id, byte[] state) {
        this.state = state;
        var config = EngineConfig.defaults(RaftConfig.defaults(new MemberId(id)));
        this.snapshotting = new SnapshotWork(this, config.chunkBytes());
        var ports =
                new EnginePorts(
                        new Noting(), _ -> {}, apply::add, snapshots::add, this, new NoFailure());
        this.traffic = new SnapshotTraffic(config, ports, told::add);
    }

    byte[] installed() {
        return installed;
    }

    /**
 * Whether incoming data is stored next to the state.
 */
    boolean keepsSomething() {
        return incoming != null;
    }

    void diskIsFull(boolean now) {
        full = now;
    }

    /**
 * Runs all queued tasks, and those that they cause.
 */
    void work() {
        while (!snapshots.isEmpty() || !apply.isEmpty()) {
            var events = new ArrayList<Event>();
            if (snapshots.isEmpty()) {
                applying.run(List.of(apply.removeFirst()), events::add);
            } else {
                snapshotting.run(List.of(snapshots.removeFirst()), events::add);
            }
            events.forEach(this::happened);
        }
    }

    private void happened(Event event) {
        switch (event) {
            case Event.Captured captured -> traffic.captured(captured);
            case Event.ChunkRead chunk -> traffic.read(chunk);
            case Event.Opened opened -> traffic.opened(opened);
            case Event.ChunkWritten written -> traffic.written(written);
            case Event.Installed done -> traffic.installed(done);
            case Event.TransferFailed failed -> traffic.failed(failed);
            default -> throw new AssertionError(event);
        }
    }

    @Override
    public SnapshotReader capture() {
        var bytes = ByteBuffer.wrap(state);
        return new SnapshotReader() {
            @Override
            public SnapshotMark mark() {
                return new SnapshotMark(new LogPosition(9, 1), Membership.EMPTY);
            }

            @Override
            public int read(ByteBuffer into) {
                int length = Math.min(into.remaining(), bytes.remaining());
                into.put(bytes.slice(bytes.position(), length));
                bytes.position(bytes.position() + length);
                return length == 0 && into.hasRemaining() ? -1 : length;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public SnapshotWriter receive(SnapshotMark mark) {
        incoming = new ByteArrayOutputStream();
        return new SnapshotWriter() {
            @Override
            public void write(ByteBuffer bytes) throws IOException {
                if (full) {
                    throw new IOException("No space left on device");
                }
                var copy = new byte[bytes.remaining()];
                bytes.get(copy);
                place().writeBytes(copy);
            }

            @Override
            public void seal() {}

            @Override
            public void install() throws IOException {
                installed = place().toByteArray();
            }

            @Override
            public void close() {
                incoming = null;
            }
        };
    }

    private ByteArrayOutputStream place() throws IOException {
        if (incoming == null) {
            throw new IOException("no such file");
        }
        return incoming;
    }

    @Override
    public AppliedState recovered() {
        return AppliedState.NOTHING;
    }

    @Override
    public void apply(Entry entry) {}

    @Override
    public boolean isQuick(Entry entry) {
        return false;
    }

    @Override
    public void changeMembership(Entry entry, AppliedChange change, Membership membership) {}

    @Override
    public void endOfBatch() {}

    @Override
    public long durableIndex() {
        return 0;
    }

    @Override
    public void roleChanged(RoleChange change) {}

    private final class Noting implements Transport {
        @Override
        public void send(MemberId to, Message message) {
            sent.add(message);
        }

        @Override
        public void membershipChanged(Membership membership) {}
    }

    private static final class NoFailure implements FatalHandler {
        @Override
        public void failed(String what, Throwable cause) {
            throw new AssertionError(what, cause);
        }

        @Override
        public void removed() {
            throw new AssertionError("removed");
        }
    }
}
