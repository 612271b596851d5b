package turtlelab.node.app.aot;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.CertificateIssuer;
import turtlelab.common.tls.Pem;
import turtlelab.common.tls.TlsFiles;

/**
 * The TLS part of the training run: certificates, and both sides of a handshake, as between peers.
 */
public record TlsTraining(Path folder, String url) {
    /** Writes the files; returns the flags that name them. */
    public List<String> flags() {
        var end = Instant.now().plus(Duration.ofDays(1));
        var ca = CertificateIssuer.createCa(new CertificateIssuer.Request("rehearsal", "ca", List.of(), end));
        var issuer = new CertificateIssuer(ca);
        ca.write(folder.resolve("ca"), folder.resolve("ca.key"));
        issuer.issue(
                        new CertificateIssuer.Request(
                                "rehearsal", "node", List.of(URI.create(url).getHost()), end),
                        CertificateIssuer.newKeys())
                .write(folder.resolve("cert"), folder.resolve("key"));
        Pem.write(folder.resolve("crl"), issuer.crl(List.of()));
        return List.of(
                "--cert-file=" + file("cert"),
                "--key-file=" + file("key"),
                "--trusted-ca-file=" + file("ca"),
                "--client-crl-file=" + file("crl"),
                "--client-cert-auth");
    }

    public void sendRequests() throws IOException {
        var tls = new TlsFiles(file("cert"), file("key"), file("ca")).read();
        for (var path : List.of("/health", "/version")) {
            SimpleHttp.send(SimpleHttp.Request.get(url + path), Duration.ofSeconds(30), tls);
        }
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }
}
