package turtlelab.etcdctl.http;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.tls.TestCa;
import turtlelab.etcdctl.EtcdctlResult;

/** Endpoints that are Unix sockets, in both APIs. */
class UnixEndpointsIT {
    private static final Map<String, String> V3_LONG_TIMEOUT =
            Map.of("ETCDCTL_API", "3", "ETCDCTL_DIAL_TIMEOUT", "20s", "ETCDCTL_COMMAND_TIMEOUT", "20s");

    @TempDir
    Path folder;

    @Test
    @NeedsEtcd
    void bothApisReachARealEtcdAtItsSockets() throws Exception {
        var own = new TestCa(folder.resolve("certs")).issue("root", "localhost");
        var plain = "--endpoints=unix://%s/gone,unix://%s/pond:1".formatted(folder, folder);
        var secure = "--endpoints=unixs://" + folder.resolve("pond:2");
        try (var _ = etcd("--cert-file=" + own.certificate(), "--key-file=" + own.key())) {
            eventually("etcd accepts a write", () -> v2(plain, "set", "a", "ä"), it -> it.exitCode() == 0);
            assertThat(v2(secure, "--ca-file=" + own.caFile(), "get", "a").out())
                    .isEqualTo("ä\n");
            assertThat(v2(plain, "watch", "--after-index=1", "a").out()).isEqualTo("ä\n");
            assertThat(v2(secure, "get", "a").err()).contains("x509");
            assertThat(EtcdctlResult.ours(V3_LONG_TIMEOUT, plain, "put", "a", "b")
                            .out())
                    .isEqualTo("OK\n");
            assertThat(EtcdctlResult.ours(V3_LONG_TIMEOUT, secure, "--cacert=" + own.caFile(), "get", "a")
                            .out())
                    .isEqualTo("a\nb\n");
        }
    }

    @Test
    void aMissingOrUnresponsiveSocketIsReported() throws Exception {
        var file = folder.resolve("silent");
        var endpoint = "--endpoints=unix://" + file;
        assertThat(v2(endpoint, "get", "a").err()).contains("dial unix " + file + ": connect: no such file");
        try (var silent = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            silent.bind(UnixDomainSocketAddress.of(file));
            assertThat(v2(endpoint, "--timeout=200ms", "get", "a").err()).contains("exceeded header timeout");
        }
    }

    private static EtcdctlResult v2(String... args) {
        var all = new ArrayList<>(List.of("--no-sync", "--timeout=20s", "--total-timeout=30s"));
        all.addAll(List.of(args));
        return EtcdctlResult.ours(Map.of("ETCDCTL_API", "2"), "", all);
    }

    /** etcd 3.4 has its sockets only in its working folder. */
    private ServerProcess etcd(String certificate, String key) {
        var command = List.of(
                "sh",
                "-c",
                "cd \"$0\" && exec etcd \"$@\"",
                folder.toString(),
                "--enable-v2",
                "--heartbeat-interval=20",
                "--election-timeout=100",
                "--listen-peer-urls=unix://peer:1",
                "--listen-client-urls=unix://pond:1,unixs://pond:2",
                "--advertise-client-urls=unix://pond:1",
                certificate,
                key);
        return ServerProcess.start(folder.resolve("log"), Map.of(), command);
    }
}
