package turtlelab.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;

final class PeerSendQueueTest {
    private static final MemberId A = new MemberId(1);
    private static final MemberId B = new MemberId(2);

    private final PeerSendQueue queue = new PeerSendQueue();

    @Test
    void theFirstMessageWakesTheWriter() {
        queue.connected(true);
        assertThat(queue.offer(message(1))).isEqualTo(PeerSendQueue.Offered.FIRST);
        assertThat(queue.offer(message(2))).isEqualTo(PeerSendQueue.Offered.QUEUED);
        queue.poll();
        queue.poll();
        assertThat(queue.offer(message(3))).isEqualTo(PeerSendQueue.Offered.FIRST);
    }

    @Test
    void whileUnconnectedOnlyTheNewestAreKept() {
        for (int term = 1; term <= 100; term++) {
            queue.offer(message(term));
        }
        assertThat(queue.poll()).isEqualTo(message(85));
        assertThat(queue.dropped()).isEqualTo(84);
    }

    @Test
    void whenTheConnectionBreaksTheOldestAreDropped() {
        queue.connected(true);
        for (int term = 1; term <= 100; term++) {
            queue.offer(message(term));
        }
        queue.connected(false);
        assertThat(queue.poll()).isEqualTo(message(85));
    }

    @Test
    void aFullQueueDropsTheNewest() {
        queue.connected(true);
        var megabyte = Bytes.wrap(new byte[1 << 20]);
        for (int id = 0; id < 100; id++) {
            queue.offer(new RaftMessage.ForwardedCommands(A, B, 1, id, List.of(megabyte)));
        }
        assertThat(queue.dropped()).isEqualTo(84);
        for (int id = 0; id < 16; id++) {
            assertThat(queue.poll()).isInstanceOf(RaftMessage.ForwardedCommands.class);
        }
        assertThat(queue.poll()).isNull();
        assertThat(queue.offer(message(1))).isEqualTo(PeerSendQueue.Offered.FIRST);
    }

    private static RaftMessage message(long term) {
        return new RaftMessage.TimeoutNow(A, B, term);
    }
}
