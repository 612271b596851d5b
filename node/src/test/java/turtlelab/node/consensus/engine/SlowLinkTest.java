package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;

/**
 * Tests a snapshot over a low-bandwidth FIFO link that all of the leader's messages to the follower
 * share. A tick is 10 ms.
 */
final class SlowLinkTest {
    private static final MemberId LEADER = new MemberId(1);
    private static final MemberId FOLLOWER = new MemberId(2);
    private static final int HEARTBEAT = 10;
    private static final int ELECTION = 100;
    private static final int MESSAGE_BYTES = 100;

    private final byte[] state = new byte[1_000_000];
    private final SnapshotPeerFixture leader = new SnapshotPeerFixture(1, state);
    private final SnapshotPeerFixture follower = new SnapshotPeerFixture(2, new byte[0]);
    private final Deque<InFlight> link = new ArrayDeque<>();
    private double free;
    private long carried;
    private long latest;

    /** A message with its send and arrival ticks. */
    private record InFlight(RaftMessage message, long sent, double arrives) {}

    SlowLinkTest() {
        new Random(1).nextBytes(state);
        leader.traffic.setLeaderTerm(1);
        leader.traffic.wanted(FOLLOWER, 8);
    }

    /** 20, 60, 250 and 2,000 kB a second. */
    @ParameterizedTest
    @ValueSource(ints = {200, 600, 2_500, 20_000})
    void nothingIsSentTwiceAndHeartbeatsComeInTime(int bytesPerTick) {
        long ticks = transferAll(bytesPerTick, 1);
        assertThat(follower.installed()).isEqualTo(state);
        assertThat(carried).isLessThan(state.length * 12L / 10);
        assertThat(latest).as("heartbeat that took longest").isLessThan(ELECTION);
        assertThat(ticks).as("the link is used").isLessThan(2L * state.length / bytesPerTick);
    }

    @Test
    void aFastLinkWithHighLatencyIsUsedWell() {
        assertThat(transferAll(100_000, 15)).isLessThan(15 * ELECTION);
        assertThat(follower.installed()).isEqualTo(state);
    }

    /** A round trip takes 0 to 400 ms, as with {@code delay 100ms --jitter 100ms}. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void jitterDoesNotSlowAFastLink(int seed) {
        var random = new Random(seed);
        assertThat(transferAll(100_000, now -> now < 5 ? 0 : random.nextInt(40)))
                .isLessThan(6 * ELECTION);
    }

    @Test
    void aLinkWhoseLatencyRisesIsStillUsedWell() {
        assertThat(transferAll(100_000, now -> now < 5 ? 0 : 60)).isLessThan(15 * ELECTION);
    }

    /** The number of ticks it took. */
    private long transferAll(int bytesPerTick, int latency) {
        return transferAll(bytesPerTick, _ -> latency);
    }

    private long transferAll(int bytesPerTick, LongUnaryOperator latencyAt) {
        long now = 0;
        while (follower.installed().length == 0 && now < 20_000) {
            now++;
            leader.traffic.tick();
            follower.traffic.tick();
            leader.work();
            if (now % HEARTBEAT == 0) {
                leader.sent.add(new RaftMessage.Heartbeat(LEADER, FOLLOWER, 1, 0, now));
            }
            send(now, bytesPerTick, latencyAt);
            arrive(now);
            while (!follower.sent.isEmpty()) {
                leader.traffic.received(follower.sent.removeFirst());
            }
        }
        return now;
    }

    private void send(long now, int bytesPerTick, LongUnaryOperator latencyAt) {
        while (!leader.sent.isEmpty()) {
            var message = leader.sent.removeFirst();
            int data =
                    message instanceof RaftMessage.SnapshotChunk it ? it.data().length() : 0;
            free = Math.max(free, (double) now) + (double) (data + MESSAGE_BYTES) / bytesPerTick;
            carried += data + (message instanceof RaftMessage.Heartbeat ? 0 : MESSAGE_BYTES);
            link.add(new InFlight(message, now, free + latencyAt.applyAsLong(now)));
        }
    }

    private void arrive(long now) {
        while (!link.isEmpty() && link.getFirst().arrives() <= now) {
            var arrived = link.removeFirst();
            if (arrived.message() instanceof RaftMessage.Heartbeat) {
                latest = Math.max(latest, now - arrived.sent());
            } else {
                follower.traffic.received(arrived.message());
                follower.work();
            }
        }
    }
}
