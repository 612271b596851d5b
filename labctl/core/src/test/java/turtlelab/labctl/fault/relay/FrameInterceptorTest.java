package turtlelab.labctl.fault.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.LabClock;

/** Tests which frames a relay forwards at each clock speed. */
class FrameInterceptorTest {
    private static final RelayLink LINK = new RelayLink("a", "b");
    private static final byte[] MAGIC = {(byte) 0xa7, 'T', 'L', 'R', '1'};
    private static final byte[] PING =
            ByteBuffer.allocate(17).putInt(9).put(8, (byte) 3).array();
    private static final int VOTE = 2;
    private static final int APPEND = 4;
    private static final int HEARTBEAT = 7;

    private final AtomicLong nanos = new AtomicLong();
    private final ByteArrayOutputStream arrived = new ByteArrayOutputStream();
    private final AtomicLong lookups = new AtomicLong();
    private volatile LinkFaults faults = LinkFaults.NONE;
    private LabClock clock;
    private MessageHoldQueue holdQueue;
    private FrameInterceptor interceptor;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        var time = new Clock() {
            @Override
            public long nanos() {
                return nanos.get();
            }

            @Override
            public void pause(Duration length) throws InterruptedException {
                Clock.SYSTEM.pause(length); // called by the writer thread, which must not advance the
                // clock
            }
        };
        clock = LabClock.open(folder.resolve("clock"), time);
        holdQueue = new MessageHoldQueue(clock, new TrafficObserver(time, () -> nanos.get() / 1_000_000));
        var outlet = new RelaySink() {
            @Override
            public void forward(ByteBuffer bytes) {
                var copy = new byte[bytes.remaining()];
                bytes.get(copy);
                arrived.writeBytes(copy);
            }

            @Override
            public LinkFaults faults() {
                return faults;
            }
        };
        interceptor = new FrameInterceptor(outlet, this::lookUpLink, holdQueue);
    }

    private RelayLink lookUpLink() {
        lookups.incrementAndGet();
        return LINK;
    }

    @AfterEach
    void disconnect() {
        interceptor.close();
    }

    /** A message in term 3 about the entry after this index. */
    private static byte[] message(int type, long previous) {
        var frame = ByteBuffer.allocate(100).putInt(92).putInt(0).put((byte) 2).put((byte) type);
        return frame.putLong(1)
                .putLong(2)
                .putLong(3)
                .putLong(previous)
                .putLong(3)
                .putLong(0)
                .putInt(1)
                .array();
    }

    private static byte[] all(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private void send(byte[]... parts) throws Exception {
        interceptor.handle(ByteBuffer.wrap(all(parts)));
    }

    private void awaitArrived(byte[]... parts) {
        var expected = all(parts);
        eventually(expected.length + " bytes have arrived", arrived::size, size -> size >= expected.length);
        assertThat(arrived.toByteArray()).isEqualTo(expected);
    }

    private void set(ClockSpeed clockSpeed) {
        holdQueue.set(clockSpeed, Duration.ofMillis(100));
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void messagesAreSeenHoweverTheirBytesAreCut() throws Exception {
        var stream = all(MAGIC, message(APPEND, 8), PING, message(VOTE, 9));
        try (var subscription = holdQueue.observer().subscribe()) {
            for (byte each : stream) {
                send(new byte[] {each});
            }
            awaitArrived(stream);
            assertThat(subscription.poll().messages())
                    .extracting(MessageEvent::kind, MessageEvent::term, MessageEvent::index, MessageEvent::entries)
                    .containsExactly(tuple("append", 3L, 9L, 1), tuple("vote", 3L, 9L, 0));
        }
    }

    @Test
    void heartbeatsWakeNoSubscriberAndCrowdOutNoAppend() throws Exception {
        var news = holdQueue.observer().news().listen();
        var _ = news.await(Duration.ZERO);
        try (var subscription = holdQueue.observer().subscribe()) {
            send(MAGIC);
            for (int i = 0; i < 10; i++) {
                send(message(HEARTBEAT, 0));
            }
            assertThat(news.await(Duration.ZERO)).isFalse();
            send(message(APPEND, 0));

            assertThat(news.await(Duration.ZERO)).isTrue();
            assertThat(subscription.poll().messages())
                    .extracting(MessageEvent::kind)
                    .containsExactly("heartbeat", "append");
        }
    }

    @Test
    void aFloodIsCountedAndCrowdsOutNoVote() throws Exception {
        send(MAGIC, message(APPEND, 0));
        try (var subscription = holdQueue.observer().subscribe()) {
            for (int i = 0; i < 105; i++) {
                send(message(APPEND, i));
            }
            send(message(VOTE, 0));
            pass(Duration.ofMillis(100));
            var update = subscription.poll();
            assertThat(update.messages())
                    .hasSize(6)
                    .last()
                    .extracting(MessageEvent::kind)
                    .isEqualTo("vote");
            assertThat(update.flows()).containsExactly(new TrafficObserver.Flow(LINK, Map.of("append", 100L), 10_000));
        }
    }

    @Test
    void anotherProtocolIsCountedAndNeverHeld() throws Exception {
        set(ClockSpeed.HAND);
        var request = "GET /members HTTP/1.1".getBytes(UTF_8);
        try (var subscription = holdQueue.observer().subscribe()) {
            send(request);
            awaitArrived(request);
            pass(Duration.ofMillis(100));
            assertThat(subscription.poll().flows())
                    .containsExactly(new TrafficObserver.Flow(LINK, Map.of(), request.length));
        }
    }

    @Test
    void inManualModePingsPassAndMessagesAreDeliveredOrDroppedInAnyOrder() throws Exception {
        set(ClockSpeed.HAND);
        send(MAGIC, message(APPEND, 1), message(APPEND, 2), PING, message(APPEND, 3));
        awaitArrived(MAGIC, PING);
        assertThat(holdQueue.dropHeld(2) && holdQueue.deliverHeld(3, true)).isTrue();
        awaitArrived(MAGIC, PING, message(APPEND, 3));
        assertThat(holdQueue.deliverHeld(2, true) || holdQueue.dropHeld(3)).isFalse();
        assertThat(holdQueue.state().held()).extracting(MessageEvent::index).containsExactly(2L);
    }

    @Test
    void aSpeedChangeInTheMiddleOfAFrameKeepsItIntact() throws Exception {
        var front = Arrays.copyOf(message(APPEND, 1), 40);
        var rear = Arrays.copyOfRange(message(APPEND, 1), 40, 100);
        send(MAGIC, front);
        set(ClockSpeed.HAND);
        send(rear, message(VOTE, 2), front);
        awaitArrived(MAGIC, front, rear);
        set(ClockSpeed.FULL);
        send(rear, PING);
        awaitArrived(MAGIC, front, rear, message(VOTE, 2), front, rear, PING);
    }

    @Test
    void slowMotionDelaysAMessageByATenthOfTheElectionTimeoutAtMost() throws Exception {
        holdQueue.set(ClockSpeed.TENTH, Duration.ofMillis(50));
        send(MAGIC, message(APPEND, 1));
        pass(Duration.ofMillis(499));
        send(PING);
        awaitArrived(MAGIC, PING);
        assertThat(holdQueue.state().messages())
                .extracting(MessageEvent::arrives)
                .containsExactly(500L);
        pass(Duration.ofMillis(1));
        awaitArrived(MAGIC, PING, message(APPEND, 1));
    }

    @Test
    void anyMessageButAHeartbeatStopsAFastForward() throws Exception {
        set(ClockSpeed.HUNDREDTH);
        holdQueue.fastForward(Duration.ofSeconds(1), 0);
        send(MAGIC, message(HEARTBEAT, 1));
        assertThat(clock.isFastForwarding()).isTrue();
        send(message(VOTE, 1));
        awaitArrived(MAGIC, message(HEARTBEAT, 1));
        holdQueue.fastForward(Duration.ofSeconds(1), 0);
        assertThat(clock.isFastForwarding())
                .as("nor does one begin that has missed it")
                .isFalse();
    }

    @Test
    void heldMessagesAreDeliveredTenMinutesAfterTheLastStep() throws Exception {
        set(ClockSpeed.HAND);
        send(MAGIC, message(APPEND, 1), message(APPEND, 2));
        pass(Duration.ofMinutes(9));
        assertThat(holdQueue.dropHeld(1)).isTrue();
        pass(Duration.ofMinutes(9));
        assertThat(holdQueue.state().held()).hasSize(1);
        pass(Duration.ofMinutes(1));
        awaitArrived(MAGIC, message(APPEND, 2));
    }

    @Test
    void aMessageIsDroppedOnACutLinkAFullQueueOrAClosedConnection() throws Exception {
        set(ClockSpeed.HAND);
        try (var subscription = holdQueue.observer().subscribe()) {
            faults = LinkFaults.CUT;
            send(MAGIC, message(VOTE, 0));
            faults = LinkFaults.NONE;
            for (int i = 0; i < 1001; i++) {
                send(message(VOTE, 1));
            }
            assertThat(holdQueue.state().held()).hasSize(1000);
            interceptor.close();
            assertThat(subscription.poll().messages())
                    .filteredOn(it -> it.fate() == MessageEvent.Status.LOST)
                    .hasSize(1002);
            awaitArrived(MAGIC);
        }
    }

    @Test
    void theSenderIsLookedUpBeforeItsFirstMessageIsHeld() throws Exception {
        set(ClockSpeed.HAND);
        send(MAGIC, PING);
        assertThat(lookups).hasPositiveValue();
    }
}
