package turtlelab.node.sim.member;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.sim.NodeBackend;
import turtlelab.node.sim.check.ClusterModel;
import turtlelab.node.sim.check.FaultCoverage.Fact;

/**
 * A replica wrapper that compares the state with the reference after recovery, after each batch and
 * after installing a snapshot.
 */
final class CheckedReplica implements StateMachine {
    private final NodeBackend.StartContext context;
    private final ReferenceState reference;
    private final SimulatedWorkers workers;
    private final LocalReplica replica;
    private long applied;
    private long hash;

    CheckedReplica(
            NodeBackend.StartContext context,
            ReferenceState reference,
            SimulatedWorkers workers,
            LocalReplica replica) {
        this.context = context;
        this.reference = reference;
        this.workers = workers;
        this.replica = replica;
        jumpTo(replica.recovered().index());
    }

    long applied() {
        return applied;
    }

    @Override
    public AppliedState recovered() {
        return replica.recovered();
    }

    @Override
    public boolean isQuick(RaftEntry entry) {
        return replica.isQuick(entry);
    }

    @Override
    public void apply(RaftEntry entry) {
        advance(entry, null);
        reference.applied(entry);
        replica.apply(entry);
    }

    @Override
    public void changeMembership(RaftEntry entry, AppliedChange change, Membership after) {
        advance(entry, new ClusterModel.Change(change.change(), change.refusal(), after));
        reference.changed(entry, change, after);
        replica.changeMembership(entry, change, after);
    }

    private void advance(RaftEntry entry, ClusterModel.@Nullable Change change) {
        hash = ClusterModel.hash(hash, entry);
        applied = entry.index();
        var term = context.term().getAsLong();
        context.world().model().applied(context.self(), entry, term, change, hash);
    }

    @Override
    public void endOfBatch() {
        replica.endOfBatch();
        check();
        context.listener().applied(applied);
    }

    @Override
    public long durableIndex() {
        return replica.durableIndex();
    }

    @Override
    public RaftSnapshotReader capture() throws IOException {
        return replica.capture();
    }

    @Override
    public RaftSnapshotWriter receive(RaftSnapshotMeta mark) throws IOException {
        return new Incoming(mark, replica.receive(mark));
    }

    @Override
    public void roleChanged(RoleChange change) {
        replica.roleChanged(change);
        context.listener().roleChanged(change);
    }

    @Override
    public void stopped(boolean atRest) {
        replica.stopped(atRest);
    }

    /** Moves to an index without having applied the entries before it. */
    private void jumpTo(long index) {
        applied = index;
        hash = context.world().model().hashAt(index);
        check();
    }

    private void check() {
        int sum = workers.inline(() -> replica.maintenance().hash().join());
        reference.check(context.self(), applied, sum);
    }

    private final class Incoming implements RaftSnapshotWriter {
        private final RaftSnapshotMeta mark;
        private final RaftSnapshotWriter writer;

        Incoming(RaftSnapshotMeta mark, RaftSnapshotWriter writer) {
            this.mark = mark;
            this.writer = writer;
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            writer.write(bytes);
        }

        @Override
        public void seal() throws IOException {
            writer.seal();
        }

        @Override
        public void install() throws IOException {
            writer.install();
            jumpTo(mark.index());
            context.world().coverage().count(Fact.SNAPSHOTS_INSTALLED);
            context.world().trace().event("%s installs an image at %d", context.self(), applied);
            context.listener().applied(applied);
        }

        @Override
        public void close() {
            writer.close();
        }
    }
}
