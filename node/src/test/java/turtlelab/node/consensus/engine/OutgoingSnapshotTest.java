package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.SnapshotChunk;
import turtlelab.node.consensus.RaftMessage.SnapshotOffer;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.raft.RaftConfig;
import turtlelab.node.consensus.raft.RaftLimits;

final class OutgoingSnapshotTest {
    private static final int ELECTION = 10;

    private final List<RaftMessage> sent = new ArrayList<>();
    private final OutgoingSnapshot sending = sending();

    /**
     * Both chunks were acknowledged; then the follower restarted and has only a duplicate of the
     * first.
     */
    @Test
    void aFollowerThatLostWhatItHadGetsAnotherSnapshot() {
        sending.onAck(0);
        sending.read(Bytes.utf8("1234"), false);
        sending.read(Bytes.utf8("5678"), true);
        sending.onAck(8);
        var ticks = 0;
        while (ticks < 100 && sending.tick()) {
            sending.onAck(4);
            ticks++;
        }
        assertThat(ticks).isEqualTo(ELECTION);
    }

    @Test
    void aFollowerThatInstallsForLongIsWaitedFor() {
        sending.onAck(0);
        sending.read(Bytes.utf8("1234"), true);
        for (int tick = 0; tick < 50 * ELECTION; tick++) {
            sending.onAck(4);
            assertThat(sending.tick()).isTrue();
        }
    }

    @Test
    void anEmptyLastChunkIsResentUntilTheSnapshotIsInstalled() {
        sending.onAck(0);
        sending.read(Bytes.utf8("1234"), false);
        sending.read(Bytes.EMPTY, true);
        sending.onAck(4);
        sent.clear();
        tick(ELECTION);
        sending.onAck(4);
        assertThat(sent.getLast()).matches(it -> it instanceof SnapshotChunk last && last.last());
    }

    @Test
    void slowChunksAreProbedAndNotResent() {
        sending.onAck(0);
        sending.read(Bytes.utf8("1234"), false);
        sending.read(Bytes.utf8("5678"), false);
        sent.clear();
        tick(ELECTION);
        assertThat(sent).isNotEmpty().allMatch(SnapshotOffer.class::isInstance);
        sending.onAck(4);
        sending.onAck(8);
        sending.onAck(8);
        assertThat(sent).as("all of it came").allMatch(SnapshotOffer.class::isInstance);
    }

    @Test
    void chunksStillMissingAfterAProbeAreResent() {
        sending.onAck(0);
        sending.read(Bytes.utf8("1234"), false);
        sending.read(Bytes.utf8("5678"), false);
        tick(ELECTION);
        sent.clear();
        sending.onAck(0);
        assertThat(sent).hasSize(2).allMatch(SnapshotChunk.class::isInstance);
    }

    @Test
    void aSilentFollowerIsGivenUp() {
        var ticks = 0;
        while (ticks < 1000 && sending.tick()) {
            ticks++;
        }
        assertThat(ticks).isEqualTo(10 * ELECTION);
        assertThat(sent).hasSizeGreaterThan(3).allMatch(SnapshotOffer.class::isInstance);
    }

    private void tick(int times) {
        for (int tick = 0; tick < times; tick++) {
            sending.tick();
        }
    }

    private OutgoingSnapshot sending() {
        var config =
                EngineConfig.defaults(new RaftConfig(new MemberId(1), ELECTION, 1, true, true, RaftLimits.DEFAULTS));
        var transport = new RaftTransport() {
            @Override
            public void send(MemberId to, RaftMessage message) {
                sent.add(message);
            }

            @Override
            public void membershipChanged(Membership membership) {}
        };
        var fatal = new FatalHandler() {
            @Override
            public void failed(String what, Throwable cause) {
                throw new AssertionError(what, cause);
            }

            @Override
            public void removed() {
                throw new AssertionError("removed");
            }
        };
        var ports = new EnginePorts(transport, _ -> {}, _ -> {}, _ -> {}, new ListMachine(), fatal);
        var route = new OutgoingSnapshot.Route(new MemberId(1), new MemberId(2), 1, 7);
        return new OutgoingSnapshot(config, ports, route, new NoBytes());
    }

    private record NoBytes() implements RaftSnapshotReader {
        @Override
        public RaftSnapshotMeta metadata() {
            return new RaftSnapshotMeta(new LogPosition(3, 1), Membership.EMPTY);
        }

        @Override
        public int read(ByteBuffer into) {
            return -1;
        }

        @Override
        public void close() {}
    }
}
