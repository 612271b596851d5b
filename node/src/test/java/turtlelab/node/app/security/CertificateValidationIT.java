package turtlelab.node.app.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.tls.CaTrustManager;
import turtlelab.common.tls.CertifiedKey;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsErrors;
import turtlelab.common.tls.TlsFiles;
import turtlelab.node.app.Main;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Closer;

/**
 * Presents one table of certificates to turtled and etcd, as client, peer and server. All rows
 * share one CA bundle. turtled runs in its own JVM, because JSSE reads its settings only once.
 */
class CertificateValidationIT {
    static final List<CertificateCase> TABLE = CertificateCase.all();
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final TestCertificate CA = TestCertificate.ca("nodes");
    private static final Closer PROCESSES = new Closer();

    @TempDir
    static Path folder;

    private static TestNode turtled;
    private static TestNode etcd;
    private static boolean isEtcdStarted;

    @BeforeAll
    static void start() throws Exception {
        var roots = Stream.concat(Stream.of(CA), TABLE.stream().flatMap(it -> it.trusted.stream()));
        save("ca", new CertifiedKey(roots.map(TestCertificate::certificate).toList(), CA.keys.getPrivate()));
        turtled = new TestNode(folder, NETWORK, 1);
        etcd = new TestNode(folder, NETWORK, 2);
        save("node", issue("IP:" + turtled.host(), "IP:" + etcd.host()));
        Files.writeString(
                folder.resolve("hosts"), "127.0.0.1 localhost a.pond.test # a.lake.test\n127.0.0.9 b.lake.test\n");
        launch(
                turtled,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + file("hosts"),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
    }

    @AfterAll
    static void stop() throws Exception {
        PROCESSES.close();
    }

    @ParameterizedTest
    @FieldSource("TABLE")
    void turtledMatchesTheTable(CertificateCase row) throws Exception {
        var server = serve(row);
        try {
            var rejection = rejection(url(row, server));
            assertThat(roles(turtled, row, rejection.isEmpty()))
                    .as("%s: %s", row, rejection)
                    .isEqualTo(row.roles);
            assertThat(rejection).as("%s", row).contains(row.reason).doesNotContain("Exception");
        } finally {
            server.stop(0);
        }
    }

    static Stream<CertificateCase> rowsOfEveryRelease() {
        return TABLE.stream().filter(it -> !it.olderEtcdAccepts);
    }

    static Stream<CertificateCase> rowsOfNewerReleases() {
        return TABLE.stream().filter(it -> it.olderEtcdAccepts);
    }

    @ParameterizedTest
    @MethodSource("rowsOfNewerReleases")
    @Tag(LongTags.ETCD_35)
    void currentEtcdAlsoRejects(CertificateCase row) throws Exception {
        var _ = RealComponents.etcd35(); // .ci/full makes it the etcd of all tests
        startEtcdOnce();
        assertThat(roles(etcd, row, false)).isEmpty();
        assertThat(roles(
                        etcd,
                        TABLE.stream()
                                .filter(it -> it.reason.isEmpty())
                                .findFirst()
                                .orElseThrow(),
                        false))
                .isEqualTo("client peer");
    }

    @ParameterizedTest
    @MethodSource("rowsOfEveryRelease")
    @NeedsEtcd
    void etcdMatchesTheTable(CertificateCase row) throws Exception {
        startEtcdOnce();
        var server = serve(row);
        try {
            assertThat(roles(etcd, row, etcdctlLists(url(row, server), "node")))
                    .as("%s", row)
                    .isEqualTo(row.roles);
        } finally {
            server.stop(0);
        }
    }

    @Test
    @NeedsEtcd
    void aClientCertificateMayHave900Names() throws Exception {
        startEtcdOnce();
        var names = IntStream.range(0, 900).mapToObj("DNS:member-%d.etcd.default.svc.cluster.test"::formatted);
        save("large", issue(names.toArray(String[]::new)));
        assertThat(etcdctlLists(TlsClusterFixture.url(etcd, 2379), "large")).isTrue();
        assertThat(etcdctlLists(TlsClusterFixture.url(turtled, 2379), "large")).isTrue();
    }

    @Test
    void anyServerNameIndicationIsAccepted() {
        assertThat(List.of("pond_1", "a.pond.test:2379", "[::1]"))
                .allMatch(it -> responds(turtled, 2379, issue("DNS:client"), it));
    }

    @Test
    void aWildcardPeerCertificateMatchesEveryNameOfTheCallersAddress() {
        assertThat(responds(turtled, 2380, issue("DNS:*.pond.test"), "node")).isTrue();
        assertThat(responds(turtled, 2380, issue("DNS:*.lake.test"), "node")).isFalse();
    }

    private static void startEtcdOnce() throws IOException {
        if (!isEtcdStarted) {
            isEtcdStarted = true;
            launch(etcd, RealComponents.etcd());
        }
    }

    private static void launch(TestNode node, String... program) throws IOException {
        var command = new ArrayList<>(List.of(program));
        node.flags(node.entry()).forEach(it -> command.add(it.replace("http:", "https:")));
        command.add("--enable-v2");
        for (var side : List.of("--", "--peer-")) {
            command.addAll(List.of(
                    side + "cert-file=" + file("node.pem"),
                    side + "key-file=" + file("node.key"),
                    side + "trusted-ca-file=" + file("ca.pem"),
                    side + "client-cert-auth"));
        }
        run(command);
        var client = issue("IP:127.0.0.1");
        eventually(
                "both ports respond",
                () -> responds(node, 2379, client, "node") && responds(node, 2380, client, "node"));
    }

    private static Process run(List<String> command) throws IOException {
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
        builder.environment().clear();
        builder.environment().put("ETCDCTL_API", "2"); // v3 redials until its deadline
        var process = builder.start();
        PROCESSES.add(() -> process.destroyForcibly().waitFor());
        return process;
    }

    private static boolean etcdctlLists(String url, String client) throws Exception {
        var process = run(List.of(
                RealComponents.etcdctl(),
                "--no-sync",
                "--timeout=50s",
                "--total-timeout=50s",
                "--endpoints=" + url,
                "--ca-file=" + file("ca.pem"),
                "--cert-file=" + file(client + ".pem"),
                "--key-file=" + file(client + ".key"),
                "ls"));
        assertThat(process.waitFor(AuthTestClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        return process.exitValue() == 0;
    }

    private static String roles(TestNode node, CertificateCase row, boolean asServer) {
        var client = responds(node, 2379, row.leaf.certifiedKey(), "node") ? "client " : "";
        var peer = responds(node, 2380, row.leaf.certifiedKey(), "node") ? "peer " : "";
        return (client + peer + (asServer ? "server" : "")).strip();
    }

    private static boolean responds(TestNode node, int port, CertifiedKey client, String serverName) {
        var sockets = presenting(client).context().getSocketFactory();
        try (var socket = (SSLSocket) sockets.createSocket(node.host(), port, InetAddress.ofLiteral("127.0.0.1"), 0)) {
            var parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIServerName(0, serverName.getBytes(UTF_8)) {}));
            socket.setSSLParameters(parameters);
            socket.setSoTimeout((int) AuthTestClient.TIMEOUT.toMillis());
            socket.getOutputStream().write("GET /version HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(UTF_8));
            return socket.getInputStream().read() == 'H';
        } catch (IOException _) {
            return false;
        }
    }

    private static HttpsServer serve(CertificateCase row) throws IOException {
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(presenting(row.leaf.certifiedKey()).context()));
        var body = "{\"node\":{\"dir\":true}}".getBytes(UTF_8);
        server.createContext("/", it -> {
            it.sendResponseHeaders(200, body.length);
            it.getResponseBody().write(body);
            it.close();
        });
        server.start();
        return server;
    }

    private static String url(CertificateCase row, HttpsServer server) {
        return "https://" + row.host + ":" + server.getAddress().getPort();
    }

    private static String rejection(String url) {
        try {
            var connection = AuthTestClient.open(new TlsFiles("", "", file("ca.pem")).read(), url);
            connection.setReadTimeout((int) AuthTestClient.TIMEOUT.toMillis());
            connection.getInputStream().close();
            return "";
        } catch (IOException e) {
            return TlsErrors.describe(e).orElse(e.toString());
        }
    }

    private static Tls presenting(CertifiedKey certifiedKey) {
        return new Tls(
                Optional.of(certifiedKey), new CaTrustManager(Optional.empty(), true, CaTrustManager.ChainPolicy.NONE));
    }

    private static CertifiedKey issue(String... names) {
        var leaf = new TestCertificate("O=test").names(names);
        leaf.issuer = CA;
        return leaf.certifiedKey();
    }

    private static void save(String name, CertifiedKey certifiedKey) {
        certifiedKey.write(folder.resolve(name + ".pem"), folder.resolve(name + ".key"));
    }

    private static String file(String name) {
        return folder.resolve(name).toString();
    }
}
