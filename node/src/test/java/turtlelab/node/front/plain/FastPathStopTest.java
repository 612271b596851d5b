package turtlelab.node.front.plain;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Time;
import turtlelab.node.front.room.Room;
import turtlelab.node.tls.Line;

/** A host lives on when its member stops, so no end of the process closes what is left open. */
class FastPathStopTest {
    private static final int WAIT_SECONDS = 15;

    private final CompletableFuture<Boolean> answering = new CompletableFuture<>();
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

    @Test
    void aStopInTheMiddleOfAnAnswerEndsTheConnection() throws Exception {
        var path = new FastPath(List.of(new Held()), Map.of(), new Room(20_000, 0), Time.SYSTEM);
        try (var port = ServerSocketChannel.open().bind(new InetSocketAddress("127.6.0.44", 0));
                var client = new Socket()) {
            client.connect(port.getLocalAddress());
            client.setSoTimeout(WAIT_SECONDS * 1000);
            var accepted = port.accept();
            accepted.configureBlocking(false);
            var request = US_ASCII.encode("GET /held HTTP/1.1\r\nHost: x\r\n\r\n");
            path.door(_ -> fail("handed over")).receiver().take(new Line(accepted, request));

            answering.get(WAIT_SECONDS, SECONDS);
            path.close();
            stopped.complete(true);

            assertThat(client.getInputStream().readAllBytes()).asString(US_ASCII).endsWith("last");
        }
    }

    /** Keeps the event loop busy until the stop was asked for. */
    private final class Held implements PlainService {
        @Override
        public List<String> openings() {
            return List.of("GET /held");
        }

        @Override
        public boolean knows(String method, String path) {
            return true;
        }

        @Override
        public Answer ask(PlainRequest request) {
            return new Answer.Later(CompletableFuture.completedFuture(this::reply));
        }

        private PlainReply reply() {
            answering.complete(true);
            stopped.orTimeout(WAIT_SECONDS, SECONDS).join();
            return new PlainReply.Written(200, Map.of(), "text/plain", "last");
        }
    }
}
