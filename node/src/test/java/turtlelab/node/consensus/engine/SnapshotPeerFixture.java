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
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.raft.RaftConfig;
import turtlelab.node.consensus.raft.RaftInput;

/**
 * One member's snapshot transfers over fake ports: sent messages are recorded, and background tasks
 * wait until {@link #work} runs them. All incoming data goes to a single buffer, like a file with a
 * fixed name.
 */
final class SnapshotPeerFixture implements StateMachine {
    final Deque<RaftMessage> sent = new ArrayDeque<>();
    final List<RaftInput> told = new ArrayList<>();
    final SnapshotTransfers traffic;
    private final byte[] state;
    private final Deque<SnapshotWorker.Task> snapshots = new ArrayDeque<>();
    private final Deque<ApplyWorker.Task> apply = new ArrayDeque<>();
    private final SnapshotWorker snapshotting;
    private final ApplyWorker applying = new ApplyWorker(this, AppliedState.NOTHING);
    private @Nullable ByteArrayOutputStream incoming;
    private byte[] installed = {};
    private boolean full;

    SnapshotPeerFixture(long id, byte[] state) {
        this.state = state;
        var config = EngineConfig.defaults(RaftConfig.defaults(new MemberId(id)));
        this.snapshotting = new SnapshotWorker(this, config.chunkBytes());
        var ports =
                new EnginePorts(new RecordingTransport(), _ -> {}, apply::add, snapshots::add, this, new NoFailure());
        this.traffic = new SnapshotTransfers(config, ports, told::add);
    }

    byte[] installed() {
        return installed;
    }

    /** Whether incoming data is stored next to the state. */
    boolean hasPartialSnapshot() {
        return incoming != null;
    }

    void diskIsFull(boolean now) {
        full = now;
    }

    /** Runs all queued tasks, and those that they cause. */
    void work() {
        while (!snapshots.isEmpty() || !apply.isEmpty()) {
            var events = new ArrayList<EngineEvent>();
            if (snapshots.isEmpty()) {
                applying.run(List.of(apply.removeFirst()), events::add);
            } else {
                snapshotting.run(List.of(snapshots.removeFirst()), events::add);
            }
            events.forEach(this::handle);
        }
    }

    private void handle(EngineEvent event) {
        switch (event) {
            case EngineEvent.Captured captured -> traffic.captured(captured);
            case EngineEvent.ChunkRead chunk -> traffic.read(chunk);
            case EngineEvent.Opened opened -> traffic.opened(opened);
            case EngineEvent.ChunkWritten written -> traffic.written(written);
            case EngineEvent.Installed done -> traffic.installed(done);
            case EngineEvent.TransferFailed failed -> traffic.failed(failed);
            default -> throw new AssertionError(event);
        }
    }

    @Override
    public RaftSnapshotReader capture() {
        var bytes = ByteBuffer.wrap(state);
        return new RaftSnapshotReader() {
            @Override
            public RaftSnapshotMeta metadata() {
                return new RaftSnapshotMeta(new LogPosition(9, 1), Membership.EMPTY);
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
    public RaftSnapshotWriter receive(RaftSnapshotMeta mark) {
        incoming = new ByteArrayOutputStream();
        return new RaftSnapshotWriter() {
            @Override
            public void write(ByteBuffer bytes) throws IOException {
                if (full) {
                    throw new IOException("No space left on device");
                }
                var copy = new byte[bytes.remaining()];
                bytes.get(copy);
                buffer().writeBytes(copy);
            }

            @Override
            public void seal() {}

            @Override
            public void install() throws IOException {
                installed = buffer().toByteArray();
            }

            @Override
            public void close() {
                incoming = null;
            }
        };
    }

    private ByteArrayOutputStream buffer() throws IOException {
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
    public void apply(RaftEntry entry) {}

    @Override
    public boolean isQuick(RaftEntry entry) {
        return false;
    }

    @Override
    public void changeMembership(RaftEntry entry, AppliedChange change, Membership membership) {}

    @Override
    public void endOfBatch() {}

    @Override
    public long durableIndex() {
        return 0;
    }

    @Override
    public void roleChanged(RoleChange change) {}

    private final class RecordingTransport implements RaftTransport {
        @Override
        public void send(MemberId to, RaftMessage message) {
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
