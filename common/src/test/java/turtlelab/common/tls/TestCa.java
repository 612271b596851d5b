package turtlelab.common.tls;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A test CA that writes its certificates to a directory. */
public final class TestCa {
    private final Path folder;
    private final CertificateIssuer issuer;
    private int issued;

    public TestCa(Path folder) {
        this.folder = folder;
        var own = CertificateIssuer.createCa(request("ca", Duration.ofDays(1)));
        own.write(Path.of(file()), folder.resolve("ca.key"));
        this.issuer = new CertificateIssuer(own);
        revoke();
    }

    public String file() {
        return folder.resolve("ca.pem").toString();
    }

    public Path crlFile() {
        return folder.resolve("crl.pem");
    }

    public TlsFiles issue(String name, String... hosts) {
        return issue(name, Duration.ofDays(1), hosts);
    }

    public synchronized TlsFiles issue(String name, Duration validity, String... hosts) {
        issued++;
        var certificate = folder.resolve(issued + ".pem");
        var key = folder.resolve(issued + ".key");
        issuer.issue(request(name, validity, hosts), CertificateIssuer.newKeys())
                .write(certificate, key);
        return new TlsFiles(certificate.toString(), key.toString(), file());
    }

    /** Replaces the CRL with one that revokes exactly these certificates. */
    public void revoke(TlsFiles... all) {
        Pem.write(
                crlFile(),
                issuer.crl(Stream.of(all)
                        .map(it -> certificate(it).getSerialNumber())
                        .toList()));
    }

    public static X509Certificate certificate(TlsFiles files) {
        return Pem.certificates(Path.of(files.certificate())).getFirst();
    }

    private static CertificateIssuer.Request request(String name, Duration validity, String... hosts) {
        return new CertificateIssuer.Request(
                "test", name, List.of(hosts), Instant.now().plus(validity));
    }
}
