package turtlelab.node.app.security;

import static org.bouncycastle.asn1.x509.KeyPurposeId.anyExtendedKeyUsage;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import turtlelab.common.tls.CertificateIssuer;

/** One row of the certificate table: a chain, and the roles in which etcd accepts it. */
final class CertificateCase {
    private static final String ALL = "client peer server";
    private static final String CALLER = "client peer";
    private static final String USAGE = "incompatible key usage";
    private static final String NO_CA = "not authorized to sign other";
    private static final String NAME = "not authorized to sign for this name";

    final String roles;

    /** Part of the message with which it is rejected as a server. */
    final String reason;

    final TestCertificate leaf = new TestCertificate("CN=localhost").names("DNS:localhost", "IP:127.0.0.1");
    final List<TestCertificate> trusted = new ArrayList<>();
    String host = "127.0.0.1";

    /** Whether the Go of etcd 3.4 accepts it in all roles, unlike that of 3.5. */
    boolean olderEtcdAccepts;

    private final String name;
    private final TestCertificate root;

    private CertificateCase(String name, String roles, String reason) {
        this.name = name;
        this.roles = roles;
        this.reason = reason;
        root = TestCertificate.ca(name);
        leaf.issuer = root;
        trusted.add(root);
    }

    private static CertificateCase accepted(String name, Consumer<CertificateCase> change) {
        return row(name, ALL, "", change);
    }

    private static CertificateCase rejected(String name, String reason, Consumer<CertificateCase> change) {
        return row(name, "", reason, change);
    }

    private static CertificateCase row(String name, String roles, String reason, Consumer<CertificateCase> change) {
        var row = new CertificateCase(name, roles, reason);
        change.accept(row);
        return row;
    }

    static List<CertificateCase> all() {
        return Stream.of(
                        dates(),
                        issuers(),
                        extensions(),
                        usages(),
                        algorithms(),
                        names(),
                        nameConstraints(),
                        nameMatching(),
                        permittedNames())
                .flatMap(List::stream)
                .toList();
    }

    private static List<CertificateCase> dates() {
        return List.of(
                rejected("expired root", "CN=expired root", it -> it.root.shiftValidity(-9)),
                rejected("future root", "clock", it -> it.root.shiftValidity(9)),
                rejected(
                        "expired intermediate", "renew", it -> it.intermediate().shiftValidity(-9)),
                rejected("expired leaf", "renew", it -> it.leaf.shiftValidity(-9)),
                rejected("future leaf", "clock", it -> it.leaf.shiftValidity(9)),
                accepted("expired and renewed root", it -> it.rootCopy().shiftValidity(-9)),
                accepted("root with a new serial number", CertificateCase::referToOldSerial));
    }

    private static List<CertificateCase> issuers() {
        return List.of(
                rejected("path length of an intermediate", "path length", it -> {
                    it.intermediate().with(Extension.basicConstraints, new BasicConstraints(0));
                    it.intermediate();
                }),
                accepted("two intermediates", it -> {
                    it.intermediate();
                    it.intermediate();
                }),
                accepted("intermediate", CertificateCase::intermediate),
                accepted("trusted intermediate", it -> it.trusted.set(0, it.intermediate())),
                accepted("trusted leaf", it -> it.trusted.set(0, it.leaf)),
                accepted("two roots of one name", it -> it.rootCopy().keys = CertificateIssuer.newKeys()),
                rejected("unknown root", "unknown authority", it -> it.trusted.clear()),
                rejected(
                        "root with another key",
                        "unknown authority",
                        it -> it.trusted.set(0, TestCertificate.ca(it.name))));
    }

    private static List<CertificateCase> extensions() {
        var basic = Extension.basicConstraints;
        var unknown = new ASN1ObjectIdentifier("1.2.3.4");
        return List.of(
                accepted("version 1 root", it -> it.root.without(basic)),
                rejected(
                        "version 1 intermediate", NO_CA, it -> it.intermediate().without(basic)),
                rejected("root is no CA", NO_CA, it -> it.root.with(basic, new BasicConstraints(false))),
                rejected(
                        "intermediate is no CA",
                        NO_CA,
                        it -> it.intermediate().with(basic, new BasicConstraints(false))),
                rejected(
                        "root without keyCertSign",
                        NO_CA,
                        it -> it.root.with(Extension.keyUsage, new KeyUsage(KeyUsage.cRLSign))),
                accepted("path length kept", it -> it.root.with(basic, new BasicConstraints(0))),
                rejected("path length exceeded", "path length", it -> {
                    it.root.with(basic, new BasicConstraints(0));
                    it.intermediate();
                }),
                rejected("unknown extension in root", "critical", it -> it.root.with(unknown, true, DERNull.INSTANCE)),
                rejected("unknown extension in leaf", "critical", it -> it.leaf.with(unknown, true, DERNull.INSTANCE)));
    }

    private static List<CertificateCase> usages() {
        var encipherment = new KeyUsage(KeyUsage.keyEncipherment | KeyUsage.dataEncipherment);
        return List.of(
                row("server leaf", "server", "", it -> it.leaf.usages(id_kp_serverAuth)),
                row("client leaf", CALLER, USAGE, it -> it.leaf.usages(id_kp_clientAuth)),
                row("server intermediate", "server", "", it -> it.intermediate().usages(id_kp_serverAuth)),
                row("client root", CALLER, USAGE, it -> it.root.usages(id_kp_clientAuth)),
                accepted("any usage", it -> it.leaf.usages(anyExtendedKeyUsage)),
                row("self-signed server", "server", "", it -> {
                    it.leaf.issuer = null;
                    it.leaf.usages(id_kp_serverAuth);
                    it.trusted.set(0, it.leaf);
                }),
                accepted(
                        "no digitalSignature", it -> it.leaf.with(Extension.keyUsage, encipherment).keys = keys("RSA")),
                accepted(
                        "nsCertType",
                        it -> it.leaf.with(
                                MiscObjectIdentifiers.netscapeCertType,
                                new NetscapeCertType(NetscapeCertType.sslClient))));
    }

    private static List<CertificateCase> algorithms() {
        return List.of(
                accepted("SHA-1 root", it -> it.root.digest = "SHA1"),
                accepted("SHA-512", it -> it.leaf.digest = "SHA512"),
                accepted("PSS", it -> it.signWithPss("SHA256")),
                rejected("PSS with SHA-1", "insecure algorithm", it -> it.signWithPss("SHA1")),
                accepted("RSA root", it -> it.root.keys = keys("RSA")),
                accepted("Ed25519 root", it -> it.root.keys = keys("Ed25519")),
                rejected("SHA-1 leaf", "insecure algorithm", it -> it.leaf.digest = "SHA1"),
                rejected("SHA-1 intermediate", "insecure algorithm", it -> it.intermediate().digest = "SHA1"),
                rejected("MD5", "insecure algorithm", it -> {
                    it.root.keys = keys("RSA");
                    it.leaf.digest = "MD5";
                }));
    }

    private static List<CertificateCase> names() {
        return List.of(
                accepted("host name", it -> it.host = "localhost"),
                row("other address", "client", "not for this host", it -> it.leaf.names("IP:127.0.0.9")),
                row("address as DNS name", CALLER, "IP:127.0.0.1", it -> it.leaf.names("DNS:127.0.0.1")),
                row("common name only", CALLER, "DNS:localhost", it -> {
                    it.leaf.without(Extension.subjectAlternativeName);
                    it.host = "localhost";
                }));
    }

    private static List<CertificateCase> nameConstraints() {
        var constraints = Extension.nameConstraints;
        return List.of(
                rejected("name not permitted", NAME, it -> permit(it.root, "DNS:.pond.test")),
                rejected("intermediate does not permit", NAME, it -> permit(it.intermediate(), "DNS:.pond.test")),
                rejected("address not permitted", NAME, it -> permit(it.root, "IP:10.0.0.0/8")),
                rejected(
                        "name excluded",
                        NAME,
                        it -> it.root.with(constraints, new NameConstraints(null, subtree("DNS:localhost")))),
                accepted("common name below an intermediate", it -> {
                    permit(it.intermediate(), "DNS:.pond.test");
                    it.leaf.names("IP:127.0.0.1");
                }),
                rejected("subject constraint", "critical", it -> permit(it.intermediate(), "dirName:O=pond")));
    }

    private static List<CertificateCase> nameMatching() {
        var constraints = Extension.nameConstraints;
        return List.of(
                rejected("wildcard covers an excluded name", NAME, it -> {
                    it.root.with(constraints, new NameConstraints(null, subtree("DNS:bad.pond.test")));
                    it.leaf.names("DNS:*.pond.test", "IP:127.0.0.1");
                    it.olderEtcdAccepts = true;
                }),
                rejected("name of an intermediate not permitted", NAME, it -> {
                    permit(it.root, "DNS:.pond.test");
                    it.intermediate().names("DNS:other.test");
                    it.olderEtcdAccepts = true;
                    it.leaf.names("IP:127.0.0.1");
                }),
                accepted("e-mail address in a subdomain", it -> {
                    permit(it.root, "email:pond.test");
                    it.leaf.names("email:ann@a.pond.test", "IP:127.0.0.1");
                }),
                accepted("URI in a subdomain", it -> {
                    permit(it.root, "URI:pond.test");
                    it.leaf.names("URI:spiffe://a.pond.test/ann", "IP:127.0.0.1");
                }),
                rejected("URI in another domain", NAME, it -> {
                    permit(it.root, "URI:pond.test");
                    it.leaf.names("URI:spiffe://apond.test/ann", "IP:127.0.0.1");
                }));
    }

    private static List<CertificateCase> permittedNames() {
        return List.of(
                accepted("address permitted", it -> permit(it.root, "IP:127.0.0.0/8")),
                accepted("name permitted", it -> {
                    permit(it.root, "DNS:.pond.test");
                    permit(it.intermediate(), "DNS:.pond.test");
                    it.leaf.names("DNS:a.pond.test", "IP:127.0.0.1");
                }),
                accepted("common name is unconstrained", it -> {
                    permit(it.root, "DNS:.pond.test");
                    it.leaf.names("IP:127.0.0.1");
                }));
    }

    private static void permit(TestCertificate ca, String name) {
        ca.with(Extension.nameConstraints, true, new NameConstraints(subtree(name), null));
    }

    private static GeneralSubtree[] subtree(String name) {
        return new GeneralSubtree[] {new GeneralSubtree(TestCertificate.name(name))};
    }

    private TestCertificate intermediate() {
        var intermediate = TestCertificate.ca(name + " " + leaf.depth());
        intermediate.issuer = leaf.issuer;
        leaf.issuer = intermediate;
        return intermediate;
    }

    private TestCertificate rootCopy() {
        var copy = TestCertificate.ca(name);
        copy.keys = root.keys;
        trusted.addFirst(copy);
        return copy;
    }

    private void signWithPss(String digest) {
        root.keys = keys("RSA");
        leaf.digest = digest;
        leaf.pss = true;
    }

    private void referToOldSerial() {
        byte[] keyId = {1, 2, 3};
        var issuer = new GeneralNames(new GeneralName(root.subject));
        root.with(Extension.subjectKeyIdentifier, new SubjectKeyIdentifier(keyId));
        leaf.with(Extension.authorityKeyIdentifier, new AuthorityKeyIdentifier(keyId, issuer, BigInteger.TEN));
    }

    private static KeyPair keys(String algorithm) {
        try {
            var generator = KeyPairGenerator.getInstance(algorithm);
            if (algorithm.equals("RSA")) {
                generator.initialize(2048);
            }
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
