package turtlelab.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.http.SimpleHttp;

/** Tests of which server certificates a client accepts. */
@ParameterizedClass
@EnumSource(CaTrustManagerTest.ClientType.class)
class CaTrustManagerTest {
    private static final String ADDRESS = "127.0.0.1";
    private static final int NO_CONTENT = 204;
    private static final int TIMEOUT_MILLIS = TestTimeouts.millis(30_000);

    /** Java calls a different trust manager method for each. */
    enum ClientType {
        SOCKET,
        ENGINE
    }

    @Parameter
    ClientType caller;

    @TempDir
    Path folder;

    private TestCa authority;

    @BeforeEach
    void createCa() {
        authority = new TestCa(folder);
    }

    @Test
    void aCertificateForTheDialledAddressIsAccepted() throws Exception {
        assertThat(call(ADDRESS, authority.issue("server", ADDRESS))).isEqualTo(NO_CONTENT);
    }

    @Test
    void aCertificateForTheDialledNameIsAccepted() throws Exception {
        assertThat(call("localhost", authority.issue("server", "localhost"))).isEqualTo(NO_CONTENT);
    }

    @Test
    void aCertificateForAnotherAddressIsRejected() {
        refuses(ADDRESS, authority.issue("server", "127.0.0.2"), "not for this host");
    }

    @Test
    void aCertificateForAnAddressIsRejectedForItsName() {
        refuses("localhost", authority.issue("server", ADDRESS), "not for this host");
    }

    @Test
    void aCertificateFromAnotherCaIsRejected() throws IOException {
        var other = new TestCa(Files.createDirectory(folder.resolve("other")));
        refuses(ADDRESS, other.issue("server", ADDRESS), "unknown authority");
    }

    @Test
    void anExpiredCertificateIsRejected() {
        refuses(ADDRESS, authority.issue("server", Duration.ofHours(-1), ADDRESS), "has expired");
    }

    private void refuses(String host, TlsFiles server, String why) {
        assertThatThrownBy(() -> call(host, server))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why);
    }

    private int call(String host, TlsFiles files) throws Exception {
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(files.read().context()));
        server.createContext("/", it -> it.sendResponseHeaders(NO_CONTENT, -1));
        server.start();
        try {
            var url = URI.create(
                    "https://%s:%d/".formatted(host, server.getAddress().getPort()));
            var tls = new TlsFiles("", "", authority.file()).read();
            return caller == ClientType.SOCKET ? bySocket(url, tls) : byEngine(url, tls);
        } finally {
            server.stop(0);
        }
    }

    private static int bySocket(URI url, Tls tls) throws IOException {
        return SimpleHttp.send(SimpleHttp.Request.get(url.toString()), Duration.ofMillis(TIMEOUT_MILLIS), tls)
                .status();
    }

    private static int byEngine(URI url, Tls tls) throws Exception {
        var request = HttpRequest.newBuilder(url).timeout(Duration.ofMillis(TIMEOUT_MILLIS));
        try (var http = HttpClient.newBuilder().sslContext(tls.context()).build()) {
            return http.send(request.build(), BodyHandlers.discarding()).statusCode();
        }
    }
}
