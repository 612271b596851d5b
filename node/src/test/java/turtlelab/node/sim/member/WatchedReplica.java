package turtlelab.node.sim.member;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.SnapshotMark;
import turtlelab.node.consensus.SnapshotReader;
import turtlelab.node.consensus.SnapshotWriter;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.sim.Body;
import turtlelab.node.sim.check.Evidence.Fact;
import turtlelab.node.sim.check.Ledger;

/**
 * A replica wrapper that compares the state with the reference after recovery, after each batch and after installing a snapshot.
 */
final class WatchedReplica implements StateMachine {
    private final Body.Birth birth;
    private final Truth truth;
    private final Turns turns;
    private final LocalReplica replica;
    private long applied;
    private long hash;

    WatchedReplica(Body.Birth birth, Truth truth, Turns turns, LocalReplica replica) {
        this.birth = birth;
        this.truth = truth;
        this.turns = turns;
        this.replica = replica;
        reach(replica.recovered().index());
    }

    long applied() {
        return applied;
    }

    @Override
    public AppliedState recovered() {
        return replica.recovered();
    }

    @Override
    public boolean isQuick(Entry entry) {
        return replica.isQuick(entry);
    }

    @Override
    public void apply(Entry entry) {
        advance(entry, null);
        truth.applied(entry);
        replica.apply(entry);
    }

    @Override
    public void changeMembership(Entry entry, AppliedChange change, Membership after) {
        advance(entry, new Ledger.Change(change.change(), change.refusal(), after));
        truth.changed(entry, change, after);
        replica.changeMembership(entry, change, after);
    }

    private void advance(Entry entry, Ledger.@Nullable Change change) {
        hash = Ledger.hash(hash, entry);
        applied = entry.index();
        var term = birth.term().getAsLong();
        birth.world().ledger().applied(birth.self(), entry, term, change, hash);
    }

    @Override
    public void endOfBatch() {
        replica.endOfBatch();
        check();
        birth.listener().applied(applied);
    }

    @Override
    public long durableIndex() {
        return replica.durableIndex();
    }

    @Override
    public SnapshotReader capture() throws IOException {
        return replica.capture();
    }

    @Override
    public SnapshotWriter receive(SnapshotMark mark) throws IOException {
        return new Incoming(mark, replica.receive(mark));
    }

    @Override
    public void roleChanged(RoleChange change) {
        replica.roleChanged(change);
        birth.listener().roleChanged(change);
    }

    @Override
    public void stopped(boolean atRest) {
        replica.stopped(atRest);
    }

    /**
 * Moves to an index without having applied the entries before it.
 */
    private void reach(long index) {
        applied = index;
        hash = birth.world().ledger().hashAt(index);
        check();
    }

    private void check() {
        int sum = turns.atOnce(() -> replica.upkeep().hash().join());
        truth.check(birth.self(), applied, sum);
    }

    private final class Incoming implements SnapshotWriter {
        private final SnapshotMark mark;
        private final SnapshotWriter writer;

        Incoming(SnapshotMark mark, SnapshotWriter writer) {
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
            reach(mark.index());
            birth.world().evidence().count(Fact.SNAPSHOTS_INSTALLED);
            birth.world().trace().event("%s installs an image at %d", birth.self(), applied);
            birth.listener().applied(applied);
        }

        @Override
        public void close() {
            writer.close();
        }
    }
}
