package turtlelab.node.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.grpc.stream.RequireLeaderFilter;

/** Tests the contract of both stream transports: gRPC and chunked JSON. */
class StreamsTest {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(20);
    private static final int STALLED_POLLS = 18;

    private EchoPort port;

    @BeforeEach
    void open() throws Exception {
        port = new EchoPort();
    }

    @AfterEach
    void close() throws Exception {
        port.close();
    }

    @Test
    void overGrpcEachRequestIsAnsweredAndTheHalfCloseEndsTheCall() throws Exception {
        var observer = new RecordingObserver();
        var channel = channel();
        var requests = LeaseGrpc.newStub(channel).leaseKeepAlive(observer);
        for (int i = 1; i <= 3; i++) {
            requests.onNext(id(i));
            assertThat(observer.next()).isEqualTo("" + i);
        }
        requests.onCompleted();
        assertThat(observer.next()).isEqualTo("end");
        eventually("the call has ended", port.echo.open::get, it -> it == 0);
        channel.shutdownNow();
    }

    @Test
    void overGrpcARefusalAndABugEndTheCallWithTheirStatus() throws Exception {
        var channel = channel();
        for (var end : new String[] {"13 NOT_FOUND", "666 INTERNAL"}) {
            var observer = new RecordingObserver();
            var requests = LeaseGrpc.newStub(channel).leaseKeepAlive(observer);
            requests.onNext(id(1));
            assertThat(observer.next()).isEqualTo("1");
            requests.onNext(id(Long.parseLong(end.split(" ", 2)[0])));
            assertThat(observer.next()).isEqualTo(end.split(" ", 2)[1]);
        }
        eventually("the call has ended", port.echo.open::get, it -> it == 0);
        channel.shutdownNow();
    }

    @Test
    void requireLeaderRejectsWithoutALeaderAndClosesTheStreamIfItStaysLost() throws Exception {
        var channel = channel();
        var stub = requiringLeader(channel);
        var observer = new RecordingObserver();
        stub.leaseKeepAlive(observer).onNext(id(1));
        assertThat(observer.next()).isEqualTo("1");
        port.echo.replica.loseLeader();
        port.echo.leader.tick();
        port.echo.leader.tick();
        port.echo.replica.becomeLeader();
        port.echo.leader.tick(); // The leader returned in time.
        port.echo.replica.loseLeader();
        port.echo.leader.tick();
        port.echo.leader.tick();
        assertThat(observer.queue).isEmpty();
        port.echo.leader.tick();
        assertThat(observer.next()).isEqualTo("UNAVAILABLE");

        var second = new RecordingObserver();
        stub.leaseKeepAlive(second);
        assertThat(second.next()).isEqualTo("UNAVAILABLE");
        channel.shutdownNow();
    }

    /** The clients of a crashed leader reconnect during the election, and a refusal ends them. */
    @Test
    void requireLeaderAdmitsStreamsUntilAWholeElectionTimeoutHasPassed() throws Exception {
        var channel = channel();
        port.echo.replica.loseLeader();
        for (var expected : new String[] {"1", "1", "UNAVAILABLE"}) {
            var observer = new RecordingObserver();
            requiringLeader(channel).leaseKeepAlive(observer).onNext(id(1));
            assertThat(observer.next()).isEqualTo(expected);
            port.echo.leader.tick();
        }
        channel.shutdownNow();
    }

    private static LeaseGrpc.LeaseStub requiringLeader(ManagedChannel channel) {
        var demand = new Metadata();
        demand.put(RequireLeaderFilter.HEADER, "true");
        return LeaseGrpc.newStub(channel).withInterceptors(MetadataUtils.newAttachHeadersInterceptor(demand));
    }

    @Test
    void severalObjectsInOneBodyAreAnsweredLineByLine() throws Exception {
        var response = post("{\"ID\":1} {\"ID\":\"2\"}\n{\"ID\":3}");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("""
                        {"result":{"ID":"1"}}
                        {"result":{"ID":"2"}}
                        {"result":{"ID":"3"}}
                        """);
        assertThat(response.headers().firstValue("Grpc-Metadata-Content-Type")).contains("application/grpc");
    }

    @Test
    void anEmptyBodyIsAStreamWithoutRequests() throws Exception {
        var response = post("");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
    }

    @Test
    void aStreamThatFailsSaysSoInItsStatusOrInItsLastLine() throws Exception {
        var error = "{\"error\":{\"grpc_code\":5,\"http_code\":404,\"message\":\"etcdserver:"
                + " requested lease not found\",\"http_status\":\"Not Found\"}}";
        var first = post("{\"ID\":13}");
        assertThat(first.statusCode()).isEqualTo(404);
        assertThat(first.body()).isEqualTo(error);
        var later = post("{\"ID\":1}{\"ID\":13}");
        assertThat(later.statusCode()).isEqualTo(200);
        assertThat(later.body()).isEqualTo("{\"result\":{\"ID\":\"1\"}}\n" + error);
    }

    @Test
    void brokenJsonIsRefusedAtFirstAndEndsTheRequestsLater() throws Exception {
        var first = post("{\"ID\":");
        assertThat(first.statusCode()).isEqualTo(500);
        assertThat(first.body()).isEqualTo("{\"error\":\"unexpected EOF\",\"message\":\"unexpected EOF\",\"code\":2}");
        assertThat(post("{\"ID\":1}{\"I").body()).isEqualTo("{\"result\":{\"ID\":\"1\"}}\n");
        assertThat(post("{\"ID\":1,\"x\":\"" + "y".repeat(100_000) + "\"}").statusCode())
                .isGreaterThanOrEqualTo(400);
    }

    @Test
    void requestsAndResponsesAlternateWhileTheBodyIsStillOpen() throws Exception {
        try (var socket = port.connect()) {
            begin(socket);
            var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            for (int i = 1; i <= 3; i++) {
                chunk(socket, "{\"ID\":" + i + "}");
                assertThat(lineWith("result", lines)).contains("\"" + i + "\"");
            }
            assertThat(port.echo.open.get()).isEqualTo(1);
            chunk(socket, "");
            assertThat(lineWith("0", lines)).isEqualTo("0");
        }
        eventually("the call has ended", port.echo.open::get, it -> it == 0);
    }

    @Test
    void theShortestRequestIsAnsweredWhileTheBodyIsStillOpen() throws Exception {
        try (var socket = port.connect()) {
            begin(socket);
            var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            chunk(socket, "{}");
            assertThat(lineWith("result", lines)).isEqualTo("{\"result\":{}}");
        }
    }

    @Test
    void aClientThatGoesAwayEndsTheCall() throws Exception {
        try (var socket = port.connect()) {
            begin(socket);
            chunk(socket, "{\"ID\":1}");
            eventually("the request has arrived", port.echo.requests::get, it -> it == 1);
        }
        eventually("the call has ended", port.echo.open::get, it -> it == 0);
    }

    @Test
    void aClientThatDoesNotReadCostsBoundedMemory() throws Exception {
        try (var socket = port.connect()) {
            begin(socket);
            chunk(socket, "{\"ID\":100000000}");
            chunk(socket, "{\"ID\":2}");
            eventually("the responses flow", port.echo.sent::get, it -> it > 1000);
            var stuck = awaitStall();
            assertThat(stuck).isLessThan(150_000); // Little more than the socket buffers.
            assertThat(port.echo.requests.get()).isEqualTo(1);
        }
        eventually("the call has ended", port.echo.open::get, it -> it == 0);
    }

    @Test
    void overAWebSocketAClientThatDoesNotReadCostsBoundedMemory() throws Exception {
        var url = URI.create("ws://%s:%d/v3%s".formatted(port.host(), port.port(), EchoRpc.PATH));
        var reader = new WebSocket.Listener() {
            @Override
            public void onOpen(WebSocket socket) {} // requests no messages
        };
        try (var http = HttpClient.newHttpClient()) {
            var socket = http.newWebSocketBuilder().buildAsync(url, reader).join();
            socket.sendText("{\"ID\":100000000}", true).join();
            eventually("the responses flow", port.echo.sent::get, it -> it > 1000);
            assertThat(awaitStall()).isLessThan(150_000);
            socket.abort();
        }
        eventually("the call has ended", port.echo.open::get, it -> it == 0);
    }

    /** Returns the number of responses sent, once it has been the same in many successive polls. */
    private long awaitStall() {
        var counts = new ArrayList<Long>();
        return eventually("the server stops sending", port.echo.sent::get, count -> {
            counts.add(count);
            return Collections.frequency(counts, count) > STALLED_POLLS;
        });
    }

    private HttpResponse<String> post(String body) throws Exception {
        var uri = URI.create("http://" + port.host() + ":" + port.port() + "/v3" + EchoRpc.PATH);
        try (var client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(uri)
                            .version(HttpClient.Version.HTTP_1_1)
                            .timeout(TIMEOUT)
                            .POST(BodyPublishers.ofString(body))
                            .build(),
                    BodyHandlers.ofString());
        }
    }

    private static void begin(Socket socket) throws Exception {
        socket.getOutputStream().write("""
                        POST /v3/lease/keepalive HTTP/1.1\r
                        Host: a\r
                        Transfer-Encoding: chunked\r
                        \r
                        """.getBytes(UTF_8));
    }

    private static void chunk(Socket socket, String text) throws Exception {
        var length = Integer.toHexString(text.length());
        socket.getOutputStream().write((length + "\r\n" + text + "\r\n").getBytes(UTF_8));
    }

    private static String lineWith(String text, BufferedReader lines) throws Exception {
        var line = lines.readLine();
        while (line != null && !line.contains(text)) {
            line = lines.readLine();
        }
        return String.valueOf(line);
    }

    private ManagedChannel channel() {
        return NettyChannelBuilder.forAddress(port.host(), port.port())
                .usePlaintext()
                .build();
    }

    private static LeaseKeepAliveRequest id(long id) {
        return LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    /** An observer that records what a gRPC client receives. */
    private static final class RecordingObserver implements StreamObserver<LeaseKeepAliveResponse> {
        private final BlockingQueue<String> queue = new LinkedBlockingQueue<>();

        String next() throws InterruptedException {
            return String.valueOf(queue.poll(TestTimeouts.seconds(20), TimeUnit.SECONDS));
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            queue.add("" + response.getID());
        }

        @Override
        public void onError(Throwable failure) {
            queue.add(Status.fromThrowable(failure).getCode().name());
        }

        @Override
        public void onCompleted() {
            queue.add("end");
        }
    }
}
