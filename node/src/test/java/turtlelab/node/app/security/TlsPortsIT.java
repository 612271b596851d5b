package turtlelab.node.app.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.api.KVGrpc;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.tls.TestCa;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFiles;
import turtlelab.node.app.TestNode;

/** Tests which clients the TLS ports accept, and the traffic through them. */
class TlsPortsIT {
    private static final String SUITE = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";

    @TempDir
    static Path folder;

    private static TlsClusterFixture lab;
    private static TestNode node;
    private static TlsFiles own;
    private static AuthTestClient good;

    @BeforeAll
    static void start() throws Exception {
        lab = new TlsClusterFixture(folder);
        node = lab.node(1);
        own = lab.start(node, "", "--peer-cert-allowed-cn=root", "--cipher-suites=" + SUITE);
        good = TlsClusterFixture.client(node, lab.authority.issue("root"));
        good.awaitHealth();
    }

    @AfterAll
    static void stop() throws Exception {
        lab.close();
    }

    private static SSLSocket connect(Tls tls, int port) throws IOException {
        var socket = (SSLSocket) tls.context().getSocketFactory().createSocket(node.host(), port);
        socket.setSoTimeout((int) AuthTestClient.TIMEOUT.toMillis());
        return socket;
    }

    private static String last(Socket socket, String path) throws IOException {
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    private static boolean responds(Tls tls, int port) {
        try (var socket = connect(tls, port)) {
            return last(socket, "/version").startsWith("HTTP/1.1");
        } catch (IOException _) {
            return false;
        }
    }

    private static List<Integer> openPorts(Tls tls) {
        return Stream.of(2379, 2380, 2381).filter(it -> responds(tls, it)).toList();
    }

    @Test
    @DisplayName("GHSA-3wh4-j44w-pg92")
    void aRevokedCertificateIsRejectedEvenWithAResumedSession() throws Exception {
        var files = lab.authority.issue("root");
        var testClient = TlsClusterFixture.client(node, files);
        assertThat(openPorts(testClient.tls())).hasSize(3);
        lab.authority.revoke(files);
        assertThat(openPorts(testClient.tls())).isEmpty();
        assertThat(openPorts(files.read())).isEmpty();
        assertThat(testClient.call(KVGrpc.getRangeMethod(), "{'key':<a>}")).startsWith("UNAVAILABLE");
    }

    @Test
    void aMissingExpiredOrForeignCertificateIsRejected() throws Exception {
        var foreign = new TestCa(folder.resolve("foreign")).issue("root");
        assertThat(List.of(
                        new TlsFiles("", "", own.caFile()),
                        lab.authority.issue("root", Duration.ofHours(-1)),
                        new TlsFiles(foreign.certificate(), foreign.key(), own.caFile())))
                .allSatisfy(it -> assertThat(openPorts(it.read())).isEmpty());
    }

    @Test
    void peersMustHaveTheirNameAndCallFromTheirAddress() throws Exception {
        assertThat(openPorts(lab.authority.issue("alice").read())).containsExactly(2379, 2381);
        assertThat(openPorts(lab.authority.issue("root", "192.0.2.1").read())).containsExactly(2379, 2381);
        assertThat(openPorts(lab.authority.issue("root", "localhost").read())).hasSize(3);
    }

    @Test
    void theUrlForMetricsServesNothingElseAndNoPlainText() throws Exception {
        var metrics = good.at(TlsClusterFixture.url(node, 2381));
        assertThat(metrics.get("/metrics")).contains("etcd_debugging_auth_revision");
        assertThat(metrics.get("/v2/keys")).contains("404");
        assertThatThrownBy(() -> good.at("http://" + node.host() + ":2381").get("/health"))
                .isInstanceOf(IOException.class);
    }

    @Test
    void version12HasTheNamedSuiteAlone() throws Exception {
        try (var socket = connect(good.tls(), 2379)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThat(last(socket, "/version")).contains("etcdserver");
            assertThat(socket.getSession().getCipherSuite()).isEqualTo(SUITE);
        }
    }

    @Test
    void newFilesApplyToTheNextConnectionAndAPartialUpdateIsHarmless() throws Exception {
        var before = TestCa.certificate(own);
        var next = lab.authority.issue("root", node.host());
        Files.copy(Path.of(next.certificate()), Path.of(own.certificate()), StandardCopyOption.REPLACE_EXISTING);
        try (var early = connect(good.tls(), 2379)) {
            assertThat(early.getSession().getPeerCertificates()).containsExactly(before);
            Files.copy(Path.of(next.key()), Path.of(own.key()), StandardCopyOption.REPLACE_EXISTING);
            assertThat(last(early, "/version")).contains("etcdserver");
        }
        try (var late = connect(good.tls(), 2379)) {
            assertThat(late.getSession().getPeerCertificates()).containsExactly(TestCa.certificate(next));
        }
    }

    @Test
    void megabytesPassBothWaysThroughBothServers() throws Exception {
        var value = "0123456789".repeat(100_000);
        for (int i = 0; i < 4; i++) {
            good.postOk("kv/put", "{'key':<big/a" + i + ">,'value':<" + value + ">}");
            assertThat(good.call(KVGrpc.getPutMethod(), "{'key':<big/b" + i + ">,'value':<" + value + ">}"))
                    .contains("header");
        }
        var all = Json.read(good.post("kv/range", "{'key':<big/>,'range_end':<big0>}"))
                .findValuesAsText("value");
        assertThat(Collections.frequency(all, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))))
                .isEqualTo(8);
        assertThat(good.call(KVGrpc.getRangeMethod(), "{'key':<big/a0>}").length())
                .isGreaterThan(value.length());
    }

    @Test
    void noByteIsLostWhenAConnectionGoesFromOneServerToTheNext() throws Exception {
        var random = new Random(1);
        var health = "GET /health HTTP/1.1\r\nHost: x\r\n\r\n";
        var padded = "GET /version HTTP/1.1\r\nHost: x\r\nX: " + "x".repeat(3000) + "\r\n\r\n";
        for (int round = 0; round < 20; round++) {
            try (var socket = connect(good.tls(), 2379)) {
                var bytes = (health.repeat(round % 3) + padded.repeat(40)).getBytes(UTF_8);
                for (int done = 0; done < bytes.length; ) {
                    int piece = Math.min(1 + random.nextInt(1 << random.nextInt(15)), bytes.length - done);
                    socket.getOutputStream().write(bytes, done, piece);
                    done += piece;
                }
                assertThat(last(socket, "/version").split("etcdserver", -1)).hasSize(42);
            }
        }
    }

    @Test
    @DisplayName("CVE-2026-73500, GHSA-6vch-q96h-7gc3")
    @Tag(LongTags.LOAD)
    void tenThousandStalledHandshakesAreClosedAndOtherClientsServed() throws Exception {
        var waiting = new ArrayDeque<Socket>();
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        // All of them, unless the open-file limit is lower. The node's files count too.
        long atOnce = Math.max(1500, system.getMaxFileDescriptorCount() - 5000);
        try {
            for (int i = 0; i < 10_000; i++) {
                var socket = new Socket(node.host(), 2379);
                waiting.add(socket);
                socket.getOutputStream().write(new byte[] {0x16, 3, 1}, 0, i % 2 * 3);
                if (waiting.size() > atOnce) {
                    waiting.remove().close();
                }
            }
            assertThat(responds(good.tls(), 2379)).isTrue();
            for (var socket : waiting) {
                socket.setSoTimeout((int) AuthTestClient.TIMEOUT.toMillis());
                assertThat(socket.getInputStream().read()).isNegative();
            }
        } finally {
            for (var socket : waiting) {
                socket.close();
            }
        }
    }

    private static byte[] frame(int kind, int flags, int stream, byte[] body) {
        return ByteBuffer.allocate(9 + body.length)
                .putInt(body.length << 8 | kind)
                .put((byte) flags)
                .putInt(stream)
                .put(body)
                .array();
    }

    /** Whether the node closes the connection after this many of these frames. */
    private static boolean isCutOff(int count, IntFunction<List<byte[]>> frames) throws IOException {
        try (var socket = connect(good.tls(), 2379)) {
            var out = socket.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
            out.write(frame(4, 0, 0, new byte[0]));
            for (int i = 0; i < count; i++) {
                for (var frame : frames.apply(i)) {
                    out.write(frame);
                }
            }
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (SocketTimeoutException _) {
            return false;
        } catch (SocketException _) {
            return true;
        }
    }

    @Test
    @DisplayName("CVE-2023-45288")
    void endlessHeadersCloseTheirConnection() throws Exception {
        assertThat(isCutOff(200, i -> List.of(frame(i == 0 ? 1 : 9, 0, 1, new byte[4096]))))
                .isTrue();
        assertThat(responds(good.tls(), 2379)).isTrue();
    }

    @Test
    @DisplayName("CVE-2023-44487")
    void rapidStreamResetsCloseTheirConnection() throws Exception {
        var head = "\203\207\004\026/etcdserverpb.KV/Range\017\020\020application/grpc"
                .getBytes(StandardCharsets.ISO_8859_1);
        assertThat(isCutOff(
                        30_000,
                        i -> List.of(frame(1, 4, 2 * i + 1, head), frame(3, 0, 2 * i + 1, new byte[] {0, 0, 0, 8}))))
                .isTrue();
        assertThat(responds(good.tls(), 2379)).isTrue();
    }

    @Test
    @DisplayName("CVE-2018-5702, CVE-2018-1098, CVE-2018-1099")
    void aForeignHostIsRefusedInPlainTextOnEveryPathAndNoGetWrites() throws Exception {
        var other = lab.node(2);
        lab.start(other, "", "--host-whitelist=elsewhere");
        TlsClusterFixture.client(other, lab.authority.issue("")).awaitHealth();
        var upgrade = """
                Connection: Upgrade\r
                Upgrade: websocket\r
                Sec-WebSocket-Version: 13\r
                Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
                """;
        for (var path : List.of("/health", "/v2/keys", "/metrics", "/v3/kv/put")) {
            for (var more : List.of("", upgrade)) {
                try (var socket = new Socket(other.host(), 2379)) {
                    socket.getOutputStream()
                            .write(("GET " + path + " HTTP/1.1\r\nHost: x\r\n" + more + "\r\n").getBytes(UTF_8));
                    assertThat(socket.getInputStream().readNBytes(12))
                            .asString(UTF_8)
                            .as(path + more)
                            .endsWith("421");
                }
            }
        }
        assertThat(good.get("/v3/kv/put")).contains("Method Not Allowed");
    }

    @Test
    void grpcOverHttp1IsAnsweredWithTheReason() throws Exception {
        var call = AuthTestClient.open(good.tls(), good.url() + "/etcdserverpb.KV/Put");
        call.setReadTimeout((int) AuthTestClient.TIMEOUT.toMillis());
        call.setRequestProperty("Content-Type", "application/grpc");
        call.setDoOutput(true);
        call.getOutputStream().write(new byte[5]);
        assertThat(call.getHeaderField("grpc-status")).isEqualTo("12");
        assertThat(call.getHeaderField("grpc-message")).contains("HTTP/2", "proxy");
    }
}
