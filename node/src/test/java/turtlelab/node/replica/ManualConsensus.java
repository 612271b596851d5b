package turtlelab.node.replica;

import static turtlelab.common.fixture.Eventually.eventually;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftStatus;

/** A fake consensus that records requests, so that the test decides their outcome. */
final class ManualConsensus implements Consensus {
    final List<Proposed> proposals = new ArrayList<>();
    final List<ReadCallback> reads = new ArrayList<>();

    record Proposed(Bytes data, Consumer<RaftRefusal> refused) {}

    synchronized int proposed() {
        return proposals.size();
    }

    synchronized int readCount() {
        return reads.size();
    }

    /** Waits for that read, because the replica's timer may submit it instead of the caller's thread. */
    ReadCallback read(int number) {
        eventually("read " + number + " is submitted", this::readCount, it -> it > number);
        synchronized (this) {
            return reads.get(number);
        }
    }

    /** Waits for that proposal, for the same reason. */
    Proposed proposal(int number) {
        eventually("proposal " + number + " is submitted", this::proposed, it -> it > number);
        synchronized (this) {
            return proposals.get(number);
        }
    }

    @Override
    public synchronized void propose(Bytes command, Consumer<RaftRefusal> refused) {
        proposals.add(new Proposed(command, refused));
    }

    @Override
    public synchronized void propose(MembershipChange change, Bytes context, long term, Consumer<RaftRefusal> refused) {
        proposals.add(new Proposed(context, refused));
    }

    @Override
    public synchronized void readIndex(ReadCallback callback) {
        reads.add(callback);
    }

    @Override
    public void transferLeadership(MemberId to, TransferCallback callback) {
        callback.transferred();
    }

    @Override
    public boolean betweenBatches(Runnable task) {
        task.run();
        return true;
    }

    @Override
    public RaftStatus status() {
        return new RaftStatus(
                new MemberId(1), RaftRole.LEADER, new MemberId(1), 1, 0, 0, 0, Membership.EMPTY, Map.of());
    }

    @Override
    public void close() {}
}
