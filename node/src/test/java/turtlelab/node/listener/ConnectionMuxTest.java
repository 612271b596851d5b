package turtlelab.node.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.TimeSource;
import turtlelab.node.listener.http.RequestThreads;
import turtlelab.node.tls.AcceptedConnection;

class ConnectionMuxTest {
    private static final String LARGE_HEADERS = "GET /hello HTTP/1.1\r\nHost: a\r\nToken: " + "a".repeat(1_000_000);
    private static final byte[] MAGIC = "MAGIC\n".getBytes(US_ASCII);
    private static final String GET = "GET /hello HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
    private static final int WAIT_MILLIS = TestTimeouts.millis(20_000);

    private final LinkedBlockingQueue<String> received = new LinkedBlockingQueue<>();
    private ConnectionMux mux;

    @BeforeEach
    void open() throws Exception {
        mux = open(SnifferLimits.STANDARD);
    }

    @AfterEach
    void close() throws Exception {
        mux.close();
    }

    @Test
    void twoProtocolsLiveOnOnePort() throws Exception {
        assertThat(exchange(GET)).startsWith("HTTP/1.1 200").endsWith("hello");
        assertThat(exchange("MAGIC\nabc")).isEqualTo("welcome");
        assertThat(received.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("MAGIC\nabc");
    }

    @Test
    void aProtocolIsKnownEvenWhenItComesByteByByte() throws Exception {
        assertThat(byteByByte(GET)).startsWith("HTTP/1.1 200").endsWith("hello");
        assertThat(byteByByte("MAGIC\n")).isEqualTo("welcome");
    }

    @Test
    void aBodyAfterTheHeadersIsNotLost() throws Exception {
        var head = "POST /echo HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 3\r\n";
        var post = head + "\r\nabc";
        assertThat(exchange(post)).endsWith("abc");
    }

    @Test
    void pipelinedRequestsAreAllAnswered() throws Exception {
        var first = "GET /hello HTTP/1.1\r\nHost: a\r\n\r\n";
        assertThat(exchange(first + first + GET).split("hello", -1)).hasSize(4);
    }

    @Test
    void garbageIsClosedAtOnceAndHarmsNobody() throws Exception {
        var random = new Random(7);
        for (int i = 0; i < 200; i++) {
            var bytes = new byte[1 + random.nextInt(300)];
            random.nextBytes(bytes);
            bytes[0] = (byte) (0x80 | bytes[0]);
            try (var socket = connect()) {
                socket.getOutputStream().write(bytes);
                assertThat(isClosedByPeer(socket)).isTrue();
            }
        }
        assertThat(exchange(GET)).startsWith("HTTP/1.1 200");
    }

    @Test
    void aHalfOpenConnectionIsClosed() throws Exception {
        try (var socket = connect()) {
            socket.getOutputStream().write("GET /hel".getBytes(US_ASCII));
            socket.shutdownOutput();
            assertThat(isClosedByPeer(socket)).isTrue();
        }
    }

    @Test
    void endlessHeadersGetAnErrorResponse() throws Exception {
        assertThat(exchange("GET /" + "a".repeat(1 << 20) + " HTTP/1.1\r\nHost: a\r\n\r\n"))
                .startsWith("HTTP/1.1 414");
    }

    @Test
    void largeHeadersReleaseTheirBudget() throws Exception {
        for (int i = 0; i < 6; i++) {
            assertThat(exchange(LARGE_HEADERS + "\r\n\r\n"))
                    .startsWith("HTTP/1.1 200")
                    .contains("Connection: close");
        }
    }

    @Test
    void unfinishedLargeHeadersCannotFillTheHeap() throws Exception {
        var cut = new CountDownLatch(4);
        var sockets = new ArrayList<Socket>();
        try {
            for (int i = 0; i < 8; i++) {
                var socket = connect();
                sockets.add(socket);
                Thread.ofVirtual().start(() -> sendLargeHeaders(socket, cut));
            }
            assertThat(cut.await(TestTimeouts.seconds(20), TimeUnit.SECONDS)).isTrue();
            assertThat(exchange("GET /hello HTTP/1.0\r\n\r\n")).contains(" 200 ");
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
    }

    private static void sendLargeHeaders(Socket socket, CountDownLatch cut) {
        try {
            socket.setSoTimeout(TestTimeouts.millis(30_000));
            socket.getOutputStream().write(LARGE_HEADERS.getBytes(US_ASCII));
            socket.getInputStream().readAllBytes();
            cut.countDown();
        } catch (IOException _) {
            cut.countDown();
        }
    }

    @Test
    void manySilentConnectionsDoNotDelayOthers() throws Exception {
        var silent = new ArrayList<Socket>();
        try {
            for (int i = 0; i < 500; i++) {
                silent.add(connect());
            }
            assertThat(exchange(GET)).startsWith("HTTP/1.1 200");
            assertThat(exchange("MAGIC\n")).isEqualTo("welcome");
            silent.get(250).getOutputStream().write(GET.getBytes(US_ASCII));
            assertThat(readAll(silent.get(250))).startsWith("HTTP/1.1 200");
        } finally {
            for (var socket : silent) {
                socket.close();
            }
        }
    }

    /** The sniffer's timeout exceeds the test's, so it cannot hide a missed connection. */
    @Test
    void aBurstOfConnectionsIsServed() throws Exception {
        try (var patient = open(new SnifferLimits(1024, 4096, Duration.ofSeconds(90)))) {
            var address = patient.addresses().getFirst();
            for (int round = 0; round < 300; round++) {
                var sockets = new ArrayList<Socket>();
                for (int i = 0; i < 8; i++) {
                    sockets.add(new Socket(address.getAddress(), address.getPort()));
                    sockets.getLast().getOutputStream().write(MAGIC);
                }
                for (var socket : sockets) {
                    assertThat(readAll(socket)).isEqualTo("welcome");
                    socket.close();
                }
            }
        }
    }

    @Test
    void aSilentConnectionTimesOut() throws Exception {
        try (var impatient = open(new SnifferLimits(1024, 100, Duration.ofMillis(200)));
                var silent = new Socket(
                        InetAddress.getLoopbackAddress(),
                        impatient.addresses().getFirst().getPort());
                var slow = new Socket(
                        InetAddress.getLoopbackAddress(),
                        impatient.addresses().getFirst().getPort())) {
            slow.getOutputStream().write("GET /hello HTTP/1.1\r\nX-".getBytes(US_ASCII));
            assertThat(isClosedByPeer(silent)).isTrue();
            assertThat(isClosedByPeer(slow)).isTrue();
        }
    }

    @Test
    void theOldestOfTooManyPendingConnectionsIsClosed() throws Exception {
        try (var small = open(new SnifferLimits(1024, 3, Duration.ofSeconds(60)))) {
            var sockets = new ArrayList<Socket>();
            for (int i = 0; i < 4; i++) {
                sockets.add(new Socket(
                        InetAddress.getLoopbackAddress(),
                        small.addresses().getFirst().getPort()));
                sockets.getLast().getOutputStream().write('G');
            }
            assertThat(isClosedByPeer(sockets.getFirst())).isTrue();
            sockets.getLast().getOutputStream().write(GET.substring(1).getBytes(US_ASCII));
            assertThat(readAll(sockets.getLast())).startsWith("HTTP/1.1 200");
            for (var socket : sockets) {
                socket.close();
            }
        }
    }

    private ConnectionMux open(SnifferLimits limits) throws Exception {
        var address = List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return ConnectionMux.open(
                new PortConfig("test", new ListenAddresses(address), limits, RequestThreads.VIRTUAL, TimeSource.SYSTEM),
                protocolRoutes(),
                ConnectionMuxTest::routes);
    }

    private List<ProtocolRoute> protocolRoutes() {
        return List.of(new ProtocolRoute(ProtocolMatcher.startsWith(MAGIC), this::welcome));
    }

    private void welcome(AcceptedConnection line) throws IOException {
        received.add(US_ASCII.decode(line.prefix()).toString());
        line.socket().write(ByteBuffer.wrap("welcome".getBytes(US_ASCII)));
        line.socket().close();
    }

    private static void routes(io.javalin.config.JavalinConfig config) {
        config.routes.get("/hello", request -> request.result("hello"));
        config.routes.post("/echo", request -> request.result(request.body()));
    }

    private Socket connect() throws IOException {
        return new Socket(
                InetAddress.getLoopbackAddress(), mux.addresses().getFirst().getPort());
    }

    private String exchange(String request) throws IOException {
        return exchange(mux.addresses().getFirst(), request);
    }

    private static String exchange(InetSocketAddress address, String request) throws IOException {
        try (var socket = new Socket(address.getAddress(), address.getPort())) {
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return readAll(socket);
        }
    }

    private String byteByByte(String request) throws IOException {
        try (var socket = connect()) {
            socket.setTcpNoDelay(true);
            for (byte b : request.getBytes(US_ASCII)) {
                socket.getOutputStream().write(b);
            }
            return readAll(socket);
        }
    }

    private static String readAll(Socket socket) throws IOException {
        socket.setSoTimeout(WAIT_MILLIS);
        return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }

    private static boolean isClosedByPeer(Socket socket) throws IOException {
        socket.setSoTimeout(WAIT_MILLIS);
        try {
            return socket.getInputStream().read() < 0;
        } catch (java.net.SocketException _) {
            return true; // Reset, because what it had sent was never read.
        }
    }
}
