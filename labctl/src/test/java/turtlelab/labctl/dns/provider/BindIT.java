package turtlelab.labctl.dns.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.TSIG;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.lab.Ports;

/** Tests publishing to a real BIND server that requires signed updates. */
@NeedsProgram("named")
class BindIT {
    private static final Path NAMED = Path.of("/usr/sbin/named");

    /** BIND listens only on addresses assigned to an interface, not on any loopback address. */
    private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

    private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MTI=";

    @TempDir
    Path folder;

    private InetSocketAddress server;
    private Process named;

    @AfterEach
    void end() throws InterruptedException {
        if (named != null) {
            named.destroyForcibly().waitFor(TestTimeouts.seconds(10), TimeUnit.SECONDS);
        }
    }

    private void start() throws Exception {
        try (var free = new ServerSocket(0, 1, HOST)) { // BIND takes no port 0
            server = new InetSocketAddress(HOST, free.getLocalPort());
        }
        Files.writeString(folder.resolve("lab.zone"), """
                $TTL 5
                @ IN SOA ns.lab.test. root.lab.test. 1 60 10 3600 5
                @ IN NS ns.lab.test.
                ns IN A 127.0.0.1
                """);
        Files.writeString(folder.resolve("named.conf"), """
                key "lab" { algorithm hmac-sha256; secret "%2$s"; };
                options {
                    directory "%1$s"; pid-file none; session-keyfile none;
                    listen-on port %3$d { 127.0.0.1; }; listen-on-v6 { none; };
                    recursion no; dnssec-validation no;
                };
                controls { };
                zone "lab.test" {
                    type primary; file "lab.zone";
                    allow-update { key "lab"; }; allow-transfer { key "lab"; };
                };
                """.formatted(folder, SECRET, server.getPort()));
        named = new ProcessBuilder(NAMED.toString(), "-g", "-c", "" + folder.resolve("named.conf"))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("named.log").toFile())
                .start();
        eventually("BIND runs", () -> Files.readString(folder.resolve("named.log")), log -> log.contains(" running\n"));
        eventually("BIND serves the zone", () -> dns().addresses("ns.lab.test"), it -> !it.isEmpty());
    }

    private DnsJavaResolver dns() {
        return DnsJavaResolver.at(server, Optional.empty(), TestTimeouts.ofSeconds(10));
    }

    @Test
    void bindAcceptsUpdatesAndReturnsTheRecords() throws Exception {
        start();
        var key = new TSIG(TSIG.HMAC_SHA256, "lab", SECRET);
        var zone = NodeRecords.name("lab.test");
        var bind = new Rfc2136Provider(server, zone, Optional.of(key));
        var records = new NodeRecords("lab.test", Ports.STANDARD, 5);
        bind.add(records.of("n1", "127.0.0.2"));
        bind.add(records.of("n2", "127.0.0.3"));
        assertThat(dns().targets("etcd-server", "lab.test")).hasSize(2);
        assertThat(bind.records()).hasSize(7);
        bind.remove(records.of("n1", "127.0.0.2").reversed());
        assertThat(dns().targets("etcd-client", "lab.test"))
                .singleElement()
                .satisfies(target -> assertThat(target.host()).isEqualTo("n2.lab.test"));
        var unsigned = new Rfc2136Provider(server, zone, Optional.empty());
        assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> unsigned.add(records.of("n3", "127.0.0.4"))))
                .hasMessageContaining("refuses the update (REFUSED)");
    }
}
