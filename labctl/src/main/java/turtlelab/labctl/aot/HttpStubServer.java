package turtlelab.labctl.aot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocket;
import turtlelab.common.tls.CertificateIssuer;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFiles;

/** An HTTP server with one fixed response, which has the fields that each caller needs. */
record HttpStubServer(ServerSocket socket, String scheme, Tls tls) implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int MAX_CLIENTS = 100;
    private static final String LENGTH = "content-length:";
    private static final String BODY = """
            {"health":"true","members":[{"id":"1"}],"action":"set","node":{"key":"/k","value":"v"},
            "header":{"member_id":"1"},"leader":"1"}
            """;
    private static final String RESPONSE =
            "HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s".formatted(BODY.length(), BODY);

    static HttpStubServer plain() throws IOException {
        return start(listening(ServerSocketFactory.getDefault()), "http", Tls.NONE);
    }

    /**
     * Starts with mutual TLS, as in a lab; writes the certificates for both sides to this folder.
     */
    static HttpStubServer secured(Path folder) throws IOException {
        var end = Instant.now().plus(Duration.ofDays(1));
        var caFile = folder.resolve("stand-in-ca.crt");
        var certificate = folder.resolve("stand-in.crt");
        var key = folder.resolve("stand-in.key");
        var ca = CertificateIssuer.createCa(new CertificateIssuer.Request("rehearsal", "ca", List.of(), end));
        ca.write(caFile, folder.resolve("stand-in-ca.key"));
        new CertificateIssuer(ca)
                .issue(
                        new CertificateIssuer.Request("rehearsal", "node", List.of(HOST), end),
                        CertificateIssuer.newKeys())
                .write(certificate, key);
        var tls = new TlsFiles("" + certificate, "" + key, "" + caFile).read();
        var socket = (SSLServerSocket) listening(tls.context().getServerSocketFactory());
        socket.setNeedClientAuth(true);
        return start(socket, "https", tls);
    }

    private static ServerSocket listening(ServerSocketFactory sockets) throws IOException {
        return sockets.createServerSocket(0, 0, InetAddress.ofLiteral(HOST));
    }

    private static HttpStubServer start(ServerSocket socket, String scheme, Tls tls) {
        var stub = new HttpStubServer(socket, scheme, tls);
        Thread.ofPlatform().daemon().name("stub-accept").start(stub::accept);
        return stub;
    }

    String url() {
        return "%s://%s:%d".formatted(scheme, HOST, socket.getLocalPort());
    }

    private void accept() {
        try {
            for (int i = 0; i < MAX_CLIENTS; i++) {
                var client = socket.accept();
                Thread.ofPlatform().daemon().name("stub-client-" + i).start(() -> serve(client));
            }
        } catch (IOException _) { // the socket was closed
        }
    }

    private static void serve(Socket client) {
        try (client) {
            client.setSoTimeout(TIMEOUT_MILLIS);
            var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            while (in.readLine() != null) {
                var _ = in.skip(bodyLength(in));
                client.getOutputStream().write(RESPONSE.getBytes(UTF_8));
            }
        } catch (IOException _) { // the caller reports the missing response
        }
    }

    /** Reads the headers of a request. */
    private static long bodyLength(BufferedReader in) throws IOException {
        long length = 0;
        for (var line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
                length = Long.parseLong(line.substring(LENGTH.length()).strip());
            }
        }
        return length;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
