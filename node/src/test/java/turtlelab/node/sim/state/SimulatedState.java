package turtlelab.node.sim.state;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.sim.check.ClusterModel;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.InvariantViolation.Invariant;
import turtlelab.node.sim.check.SimulationWorld;

/**
 * A map of registers, with a hash over its whole history. Its own file lags behind: some batches
 * are committed, which outlives a kill, and now and then that is synced, which outlives a loss of
 * power. The others are replayed from the log.
 */
public final class SimulatedState implements StateMachine {
    private static final int BATCHES_PER_COMMIT = 4;

    private final MemberId self;
    private final SimulationWorld world;
    private final StateDisk disk;
    private final Listener listener;
    private final LongSupplier term;
    private final Map<Long, Long> values;
    private LogPosition position;
    private Membership membership;
    private long hash;
    private int batches;

    public SimulatedState(MemberId self, SimulationWorld world, StateDisk disk, Listener listener, LongSupplier term) {
        this.self = self;
        this.world = world;
        this.disk = disk;
        this.listener = listener;
        this.term = term;
        var found = disk.found();
        values = new HashMap<>(found.values());
        position = found.position();
        membership = found.membership();
        hash = found.hash();
        world.model().checkState(self, position.index(), hash);
    }

    @Override
    public AppliedState recovered() {
        return new AppliedState(position, membership);
    }

    public long appliedIndex() {
        return position.index();
    }

    public Membership membership() {
        return membership;
    }

    public long hash() {
        return hash;
    }

    /** 0 when the key was never written. */
    public long value(long key) {
        return values.getOrDefault(key, 0L);
    }

    @Override
    public boolean isQuick(RaftEntry entry) {
        return true;
    }

    @Override
    public void apply(RaftEntry entry) {
        advance(entry, null);
        if (entry.kind() == EntryKind.COMMAND) {
            var data = entry.data().asByteBuffer();
            var key = data.getLong();
            var value = data.getLong();
            values.put(key, value);
            listener.written(value, entry.index());
        }
    }

    public static Bytes command(long key, long value) {
        return Bytes.wrap(ByteBuffer.allocate(16).putLong(key).putLong(value).array());
    }

    @Override
    public void changeMembership(RaftEntry entry, AppliedChange change, Membership after) {
        membership = after;
        advance(entry, new ClusterModel.Change(change.change(), change.refusal(), after));
    }

    private void advance(RaftEntry entry, ClusterModel.@Nullable Change change) {
        if (entry.index() != position.index() + 1) {
            throw new InvariantViolation(
                    Invariant.APPLY_IN_ORDER, "%s applies %d behind %d", self, entry.index(), position.index());
        }
        hash = ClusterModel.hash(hash, entry);
        position = entry.position();
        world.model().applied(self, entry, term.getAsLong(), change, hash);
    }

    @Override
    public void endOfBatch() {
        if (++batches % BATCHES_PER_COMMIT == 0) {
            disk.commit(snapshot());
        }
        listener.applied(position.index());
    }

    @Override
    public long durableIndex() {
        return disk.synced().position().index();
    }

    @Override
    public RaftSnapshotReader capture() {
        return new Reader(snapshot());
    }

    @Override
    public RaftSnapshotWriter receive(RaftSnapshotMeta mark) {
        return new Writer(mark);
    }

    @Override
    public void roleChanged(RoleChange change) {
        listener.roleChanged(change);
    }

    private RegisterSnapshot snapshot() {
        return new RegisterSnapshot(position, membership, values, hash);
    }

    private void install(RegisterSnapshot snapshot) {
        if (snapshot.position().index() <= position.index()) {
            throw new InvariantViolation(
                    Invariant.APPLY_IN_ORDER,
                    "%s goes back from %d to a snapshot at %d",
                    self,
                    position.index(),
                    snapshot.position().index());
        }
        world.model().checkState(self, snapshot.position().index(), snapshot.hash());
        world.model().checkMembership(self, snapshot.position().index(), snapshot.membership());
        disk.commit(snapshot);
        disk.sync();
        values.clear();
        values.putAll(snapshot.values());
        position = snapshot.position();
        membership = snapshot.membership();
        hash = snapshot.hash();
        world.coverage().count(Fact.SNAPSHOTS_INSTALLED);
        world.trace().event("n%s installs a snapshot at %d", self, position.index());
        listener.applied(position.index());
    }

    /** A listener for changes of a node's state. */
    public interface Listener {
        void written(long value, long index);

        void applied(long index);

        void roleChanged(RoleChange change);
    }

    /** The state's disk: one snapshot, replaced atomically. Broken variants return a wrong one. */
    public static class StateDisk {
        private RegisterSnapshot snapshot;
        private RegisterSnapshot synced;

        public StateDisk(RegisterSnapshot snapshot) {
            this.snapshot = snapshot;
            this.synced = snapshot;
        }

        public void commit(RegisterSnapshot next) {
            snapshot = next;
        }

        public final void sync() {
            synced = snapshot;
        }

        public final void losePower() {
            snapshot = synced;
        }

        /** The snapshot that survives a power loss. */
        public final RegisterSnapshot synced() {
            return synced;
        }

        /** What a restarted node finds. */
        public RegisterSnapshot found() {
            return snapshot;
        }
    }

    private static final class Reader implements RaftSnapshotReader {
        private final RaftSnapshotMeta mark;
        private final ByteBuffer bytes;

        Reader(RegisterSnapshot snapshot) {
            this.mark = snapshot.mark();
            this.bytes = ByteBuffer.wrap(snapshot.bytes());
        }

        @Override
        public RaftSnapshotMeta metadata() {
            return mark;
        }

        @Override
        public int read(ByteBuffer into) {
            if (!bytes.hasRemaining()) {
                return -1;
            }
            var length = Math.min(into.remaining(), bytes.remaining());
            into.put(bytes.slice(bytes.position(), length));
            bytes.position(bytes.position() + length);
            return length;
        }

        @Override
        public void close() {}
    }

    private final class Writer implements RaftSnapshotWriter {
        private final RaftSnapshotMeta mark;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Writer(RaftSnapshotMeta mark) {
            this.mark = mark;
        }

        @Override
        public void write(ByteBuffer chunk) {
            var copy = new byte[chunk.remaining()];
            chunk.get(copy);
            bytes.writeBytes(copy);
        }

        @Override
        public void seal() {}

        @Override
        public void install() throws IOException {
            SimulatedState.this.install(RegisterSnapshot.of(mark, bytes.toByteArray()));
        }

        @Override
        public void close() {}
    }
}
