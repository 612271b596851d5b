package turtlelab.classroom.page;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.classroom.page.ViewServerTest.ANY_PORT;
import static turtlelab.classroom.page.ViewServerTest.KILL;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.journal.EventFeed;
import turtlelab.classroom.web.PageServer;
import turtlelab.common.base.TestTimeouts;

/** Who may read, how many, and for how long. */
class EventStreamsTest {
    private final SingleFrameFeed feed = new SingleFrameFeed();
    private final RecordingActionExecutor hands = new RecordingActionExecutor();

    @AfterEach
    void end() {
        feed.end();
    }

    @Test
    void beyondLoopbackReadingNeedsTheTokenToo() throws IOException {
        try (var server = ViewServer.start(new InetSocketAddress(0), ViewBackends.of(feed, hands))) {
            var address = server.address();
            var events = new RawPageRequest(address, "GET", "/events");

            assertThat(new RawPageRequest(address, "GET", "/").response().status())
                    .isEqualTo(200);
            assertThat(events.response().status()).isEqualTo(401);
            assertThat(events.withTokenOf(address).beginning().body()).contains("whole");
        }
    }

    @Test
    void aClosedServerFreesItsPortAndItsTokenIsWorthNothingThere() throws IOException {
        var first = ViewServer.start(ANY_PORT, ViewBackends.of(feed, hands));
        var old = first.address();
        first.close();

        var samePort = new InetSocketAddress(ANY_PORT.getAddress(), old.getPort());
        try (var _ = ViewServer.start(samePort, ViewBackends.of(feed, hands))) {
            assertThat(RawPageRequest.change(old, "/do", KILL).response().status())
                    .isEqualTo(401);
        }
    }

    @Test
    void oneReaderTooManyIsToldWhatToDo() throws IOException {
        var sockets = new ArrayList<Socket>();
        try (var server = ViewServer.start(ANY_PORT, ViewBackends.of(feed, hands))) {
            var events = new RawPageRequest(server.address(), "GET", "/events");
            while (sockets.size() < EventStreams.MAX_READERS) {
                sockets.add(events.send());
                assertThat(RawPageRequest.beginning(sockets.getLast()).status()).isEqualTo(200);
            }

            var answer = events.response();

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.body()).contains("32 pages", "close one");
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void theTimeWithoutAReaderIsZeroWhileOneReads() throws IOException {
        var now = new AtomicReference<>(Instant.EPOCH);
        var eventStreams = new EventStreams(feed, now::get);
        try (var server = ViewServer.start(ANY_PORT, ViewBackends.of(eventStreams, hands), PageServer.IDLE_TIMEOUT)) {
            now.set(Instant.EPOCH.plusSeconds(3600));
            assertThat(server.idleTime()).isEqualTo(Duration.ofHours(1));

            try (var socket = new RawPageRequest(server.address(), "GET", "/events").send()) {
                assertThat(RawPageRequest.beginning(socket).status()).isEqualTo(200);
                assertThat(server.idleTime()).isZero();
            }
        }
    }

    @Test
    void aReaderWhoDoesNotReadIsDropped() throws Exception {
        var asked = new AtomicBoolean();
        var left = new CountDownLatch(1);
        var large = new EventFeed.Frame("1-1", EventFeed.Kind.CHANGES, "x".repeat(100_000));
        EventFeed flood = _ -> {
            asked.set(true);
            return large;
        };
        // The timeout also applies before the request is read, so it must outlast a stall of the machine.
        var idleTimeout = TestTimeouts.ofSeconds(3);
        // The clock is read when a reader leaves.
        var eventStreams = new EventStreams(flood, () -> {
            if (asked.get()) {
                left.countDown();
            }
            return Instant.EPOCH;
        });
        try (var server = ViewServer.start(ANY_PORT, ViewBackends.of(eventStreams, hands), idleTimeout);
                var _ = new RawPageRequest(server.address(), "GET", "/events").send()) {
            assertThat(left.await(TestTimeouts.seconds(60), TimeUnit.SECONDS)).isTrue();
        }
    }
}
