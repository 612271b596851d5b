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
import turtlelab.classroom.journal.Feed;
import turtlelab.classroom.web.Site;

/** Who may read, how many, and for how long. */
class ReadersTest {
    private final OneFrame feed = new OneFrame();
    private final NotingHands hands = new NotingHands();

    @AfterEach
    void end() {
        feed.end();
    }

    @Test
    void beyondLoopbackReadingNeedsTheTokenToo() throws IOException {
        try (var server = ViewServer.start(new InetSocketAddress(0), feed, hands)) {
            var address = server.address();
            var events = new Ask(address, "GET", "/events");

            assertThat(new Ask(address, "GET", "/").answer().status()).isEqualTo(200);
            assertThat(events.answer().status()).isEqualTo(401);
            assertThat(events.withTokenOf(address).beginning().body()).contains("whole");
        }
    }

    @Test
    void aClosedServerFreesItsPortAndItsTokenIsWorthNothingThere() throws IOException {
        var first = ViewServer.start(ANY_PORT, feed, hands);
        var old = first.address();
        first.close();

        var samePort = new InetSocketAddress(ANY_PORT.getAddress(), old.getPort());
        try (var _ = ViewServer.start(samePort, feed, hands)) {
            assertThat(Ask.change(old, "/do", KILL).answer().status()).isEqualTo(401);
        }
    }

    @Test
    void oneReaderTooManyIsToldWhatToDo() throws IOException {
        var sockets = new ArrayList<Socket>();
        try (var server = ViewServer.start(ANY_PORT, feed, hands)) {
            var events = new Ask(server.address(), "GET", "/events");
            while (sockets.size() < Readers.MOST) {
                sockets.add(events.send());
                assertThat(Ask.beginning(sockets.getLast()).status()).isEqualTo(200);
            }

            var answer = events.answer();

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
        var readers = new Readers(feed, now::get);
        try (var server = ViewServer.start(ANY_PORT, readers, hands, Site.PATIENCE)) {
            now.set(Instant.EPOCH.plusSeconds(3600));
            assertThat(server.unread()).isEqualTo(Duration.ofHours(1));

            try (var socket = new Ask(server.address(), "GET", "/events").send()) {
                assertThat(Ask.beginning(socket).status()).isEqualTo(200);
                assertThat(server.unread()).isZero();
            }
        }
    }

    @Test
    void aReaderWhoDoesNotReadIsDropped() throws Exception {
        var asked = new AtomicBoolean();
        var left = new CountDownLatch(1);
        var large = new Feed.Frame("1-1", Feed.Kind.CHANGES, "x".repeat(100_000));
        Feed flood =
                _ -> {
                    asked.set(true);
                    return large;
                };
        // The clock is read when a reader leaves.
        var readers =
                new Readers(
                        flood,
                        () -> {
                            if (asked.get()) {
                                left.countDown();
                            }
                            return Instant.EPOCH;
                        });
        try (var server = ViewServer.start(ANY_PORT, readers, hands, Duration.ofSeconds(2));
                var _ = new Ask(server.address(), "GET", "/events").send()) {
            assertThat(left.await(60, TimeUnit.SECONDS)).isTrue();
        }
    }
}
