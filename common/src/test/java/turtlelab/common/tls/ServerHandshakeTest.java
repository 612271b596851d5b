package turtlelab.common.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;

/** The checks of a server certificate that depend on the connection. */
class ServerHandshakeTest {
    private static final String KEY_SCHEME = "ed25519";
    private static final String CA_SCHEME = "ecdsa_secp256r1_sha256";

    @TempDir
    Path folder;

    @Test
    void theConnectionsSignatureSchemesApplyWhenAnAddressIsCalled() throws Exception {
        connect("127.0.0.1", KEY_SCHEME, CA_SCHEME);
        assertThatThrownBy(() -> connect("127.0.0.1", KEY_SCHEME))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("SHA256withECDSA");
    }

    @Test
    void hostNamesMayHaveAnUnderscoreOrATrailingDot() throws Exception {
        connect("pond_1", KEY_SCHEME, CA_SCHEME);
        connect("a.pond.test.", KEY_SCHEME, CA_SCHEME);
        assertThatThrownBy(() -> connect("pond_2", KEY_SCHEME, CA_SCHEME)).hasMessageContaining("not for this host");
    }

    private void connect(String host, String... schemes) throws Exception {
        var tls = tls();
        var loopback = InetAddress.getLoopbackAddress();
        var server = HttpsServer.create(new InetSocketAddress(loopback, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls.context()));
        server.start();
        int port = server.getAddress().getPort();
        try (var plain = new Socket(loopback, port);
                var socket = (SSLSocket) tls.context().getSocketFactory().createSocket(plain, host, port, true)) {
            var parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            parameters.setSignatureSchemes(schemes);
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(TestTimeouts.millis(30_000));
            socket.startHandshake();
        } finally {
            server.stop(0);
        }
    }

    private Tls tls() throws Exception {
        var end = Instant.now().plus(Duration.ofDays(1));
        var ca = CertificateIssuer.createCa(new CertificateIssuer.Request("test", "ca", List.of(), end));
        var file = folder.resolve("ca.pem");
        ca.write(file, folder.resolve("ca.key"));
        var order = new CertificateIssuer.Request("test", "", List.of("127.0.0.1", "pond_1", "*.pond.test"), end);
        var leaf = new CertificateIssuer(ca)
                .issue(order, KeyPairGenerator.getInstance("Ed25519").generateKeyPair());
        return new Tls(
                Optional.of(leaf), new CaTrustManager(Optional.of(file), false, CaTrustManager.ChainPolicy.NONE));
    }
}
