package turtlelab.node.app.practice;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import turtlelab.join.base.Http;
import turtlelab.join.tls.Mint;
import turtlelab.join.tls.Pem;
import turtlelab.join.tls.TlsFiles;

/**
 * The TLS part of the training run: certificates, and both sides of a handshake, as between peers.
 */
public record TlsPractice(Path folder, String url) {
    /**
 * Writes the files; returns the flags that name them.
 */
    public List<String> flags() {
        var end = Instant.now().plus(Duration.ofDays(1));
        var authority = Mint.authority(new Mint.Order("rehearsal", "ca", List.of(), end));
        var mint = new Mint(authority);
        authority.write(folder.resolve("ca"), folder.resolve("ca.key"));
        mint.issue(
                        new Mint.Order(
                                "rehearsal", "node", List.of(URI.create(url).getHost()), end),
                        Mint.newKeys())
                .write(folder.resolve("cert"), folder.resolve("key"));
        Pem.write(folder.resolve("crl"), mint.revocations(List.of()));
        return List.of(
                "--cert-file=" + file("cert"),
                "--key-file=" + file("key"),
                "--trusted-ca-file=" + file("ca"),
                "--client-crl-file=" + file("crl"),
                "--client-cert-auth");
    }

    public void ask() throws IOException {
        var tls = new TlsFiles(file("cert"), file("key"), file("ca")).read();
        for (var path : List.of("/health", "/version")) {
            Http.send(Http.Request.get(url + path), Duration.ofSeconds(30), tls);
        }
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }
}
