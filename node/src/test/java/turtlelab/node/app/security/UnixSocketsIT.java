package turtlelab.node.app.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.tls.TestCa;
import turtlelab.common.tls.TlsFiles;
import turtlelab.node.app.TestNode;
import turtlelab.node.differential.OracleEtcdctl;

/** Tests Unix socket listeners with unmodified etcdctl and curl. */
final class UnixSocketsIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();

    @TempDir
    Path folder;

    @Test
    @NeedsProgram({"etcdctl", "curl"})
    void everyProtocolIsServedAndTheFilesAreRemovedOnShutdown() throws Exception {
        var metrics = folder.resolve("metrics");
        try (var _ = start(1, "--listen-metrics-urls=unix://" + metrics)) {
            assertThat(new OracleEtcdctl("unix://" + socketPath()).run("put a b", ""))
                    .isEqualTo("OK");
            assertThat(curl(socketPath(), "http://x/v3/kv/range", "-d", "{\"key\":\"YQ==\"}"))
                    .contains("Yg==");
            assertThat(curl(socketPath(), "http://x/v2/keys/a", "-XPUT", "-dvalue=c"))
                    .contains("\"c\"");
            assertThat(curl(socketPath(), "http://x/health", "http://x/version"))
                    .contains("true", "etcdserver");
            assertThat(curl(metrics, "http://x/metrics")).contains("etcd_server_has_leader 1");
        }
        assertThat(socketPath()).doesNotExist();
        assertThat(metrics).doesNotExist();
    }

    @Test
    @Tag(LongTags.EXTENDED)
    @NeedsProgram("etcdctl")
    void underTlsACertificateNamesItsUser() throws Exception {
        var authority = new TestCa(folder.resolve("certs"));
        var root = authority.issue("root", "localhost");
        var socket = folder.resolve("localhost:1");
        try (var node = node(2)) {
            node.start(
                    node.entry(),
                    "--listen-client-urls=unixs://" + socket + "," + node.clientUrl(),
                    "--bcrypt-cost=4",
                    "--cert-file=" + root.certificate(),
                    "--key-file=" + root.key(),
                    "--trusted-ca-file=" + root.caFile(),
                    "--client-cert-auth");
            node.awaitHealth();
            for (var args : List.of("user add root:r", "user grant-role root root", "auth enable")) {
                assertThat(etcdctl(root, args)).doesNotContain("Error");
            }
            assertThat(etcdctl(root, "put a b")).isEqualTo("OK\n");
            assertThat(etcdctl(authority.issue("bob"), "put a b")).contains(AuthTestClient.DENIED);
        }
    }

    @Test
    void theFileOfAKilledNodeIsReplacedAndThatOfALivingOneIsNot() throws Exception {
        try (var other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(UnixDomainSocketAddress.of(socketPath()));
            assertThatThrownBy(() -> start(3)).hasMessage("listen unix %s: bind: address already in use", socketPath());
        }
        assertThat(socketPath()).exists();
        start(3).close();
        assertThat(socketPath()).doesNotExist();
    }

    @Test
    void anyOtherFileStays() throws Exception {
        Files.writeString(socketPath(), "mine");
        assertThatThrownBy(() -> start(4)).hasMessageEndingWith("choose another path");
        assertThat(socketPath()).hasContent("mine");
    }

    @Test
    void aUrlIsAdvertisedAsItWasWrittenAndNoneIsForPeers() throws Exception {
        var config = node(5).config("", "--advertise-client-urls=unix://pond.sock:0100000");
        assertThat(config.urls().advertiseClient()).hasToString("unix://pond.sock:0100000");
        assertThatThrownBy(() -> node(5).config("", "--listen-peer-urls=unix://pond.sock:1"))
                .hasMessageContaining("not by Unix sockets; use http or https");
    }

    private Path socketPath() {
        return folder.resolve("pond.sock:1");
    }

    private TestNode node(int number) {
        return new TestNode(folder, NETWORK, number);
    }

    private TestNode start(int number, String... more) throws Exception {
        var node = node(number);
        var flags = new ArrayList<>(List.of(more));
        flags.add("--listen-client-urls=unix://" + socketPath() + "," + node.clientUrl());
        node.start(node.entry(), flags.toArray(String[]::new));
        node.awaitHealth();
        return node;
    }

    /** Runs in the socket's folder: etcdctl uses its file name as the host name. */
    private String etcdctl(TlsFiles files, String args) throws IOException {
        return run(
                List.of(
                        RealComponents.etcdctl(),
                        "--endpoints=unixs://localhost:1",
                        "--dial-timeout=20s",
                        "--command-timeout=20s",
                        "--cacert=" + files.caFile(),
                        "--cert=" + files.certificate(),
                        "--key=" + files.key()),
                args.split(" ", -1));
    }

    private String curl(Path socket, String... args) throws IOException {
        return run(List.of("curl", "-sS", "-m30", "--unix-socket", socket.toString()), args);
    }

    private String run(List<String> start, String... args) throws IOException {
        var command = new ArrayList<>(start);
        command.addAll(List.of(args));
        var process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
