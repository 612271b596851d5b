package turtlelab.node.app.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.tls.Tls;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagParser;
import turtlelab.node.app.flags.FlagSettings;

/** TLS settings either take effect or are reported. */
@StartsCluster
class TlsFlagsIT {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"--tls-min-version=TLS1.3, TLSv1.3", "--tls-max-version=TLS1.2, TLSv1.2"})
    void versionLimitsApplyToEveryPort(String flag, String version) throws Exception {
        try (var lab = new TlsClusterFixture(folder)) {
            var node = lab.node(1);
            var files = lab.start(node, "", flag);
            for (int port : List.of(2379, 2380, 2381)) {
                assertThat(List.of("TLSv1.2", "TLSv1.3"))
                        .filteredOn(it -> connects(files.read(), node.host(), port, it))
                        .containsExactly(version);
            }
        }
    }

    @Test
    void impossibleVersionLimitsAreRejected() {
        assertThatThrownBy(() -> warnings("--tls-min-version=1.3")).hasMessageContaining("TLS1.2 or TLS1.3");
        assertThatThrownBy(() -> warnings("--tls-min-version=TLS1.3", "--tls-max-version=TLS1.2"))
                .hasMessageContaining("is above");
    }

    @Test
    void aCipherSuiteThatJavaDisablesIsReported() throws Exception {
        var suites = "TLS_RSA_WITH_AES_128_GCM_SHA256,TLS_AES_128_GCM_SHA256";
        assertThat(warnings("--cipher-suites=" + suites))
                .filteredOn(it -> it.contains("TLS_"))
                .singleElement()
                .asString()
                .contains("TLS_RSA_WITH_AES_128_GCM_SHA256");
    }

    @Test
    void peersWithGeneratedCertificatesFormAClusterDespiteClientCertAuth() throws Exception {
        assertThat(warnings("--peer-auto-tls", "--peer-client-cert-auth"))
                .anyMatch(it -> it.contains("peers are not authenticated"));
        try (var lab = new TlsClusterFixture(folder)) {
            var first = lab.node(2);
            var second = lab.node(3);
            for (var node : List.of(first, second)) {
                node.start(
                        first.entry() + "," + second.entry(),
                        "--peer-auto-tls",
                        "--peer-client-cert-auth",
                        "--listen-peer-urls=" + TlsClusterFixture.url(node, 2380));
            }
            TlsClusterFixture.plain(first).awaitHealth();
        }
    }

    @Test
    void otherCertificateRequirementsBesideAutoTlsStayAndAreReported() throws Exception {
        assertThat(warnings("--peer-auto-tls", "--peer-trusted-ca-file=ca.pem"))
                .anyMatch(it -> it.contains("will reject"));
        assertThat(warnings("--auto-tls", "--client-cert-auth")).anyMatch(it -> it.contains("--trusted-ca-file"));
    }

    private List<String> warnings(String... flags) throws ConfigException {
        return SecurityConfig.of(
                        FlagSettings.of(FlagParser.parse(List.of(flags)).values(), Map.of()), folder)
                .warnings();
    }

    private static boolean connects(Tls tls, String host, int port, String version) {
        try (var socket = (SSLSocket) tls.context().getSocketFactory().createSocket(host, port)) {
            socket.setSoTimeout((int) AuthTestClient.TIMEOUT.toMillis());
            socket.setEnabledProtocols(new String[] {version});
            socket.startHandshake();
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
