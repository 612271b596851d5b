package turtlelab.node.app.security;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import turtlelab.common.tls.CertificateIssuer;
import turtlelab.common.tls.CertifiedKey;

/** A builder of certificates that are valid unless a test changes them. */
@SuppressWarnings("JavaUtilDate") // the certificate API takes Date
final class TestCertificate {
    final X500Name subject;
    KeyPair keys = CertificateIssuer.newKeys();
    boolean pss;
    String digest = "SHA256";

    @Nullable
    TestCertificate issuer;

    private Instant notBefore = Instant.now().minus(Duration.ofDays(1));
    private final Map<ASN1ObjectIdentifier, Extension> extensions = new LinkedHashMap<>();
    private @Nullable X509Certificate built;

    TestCertificate(String subject) {
        this.subject = new X500Name(subject);
    }

    static TestCertificate ca(String name) {
        return new TestCertificate("CN=" + name).with(Extension.basicConstraints, new BasicConstraints(true));
    }

    TestCertificate with(ASN1ObjectIdentifier id, ASN1Encodable value) {
        return with(id, false, value);
    }

    TestCertificate with(ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value) {
        try {
            extensions.put(id, Extension.create(id, critical, value));
            return this;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    void without(ASN1ObjectIdentifier id) {
        extensions.remove(id);
    }

    void usages(KeyPurposeId... usages) {
        with(Extension.extendedKeyUsage, new ExtendedKeyUsage(usages));
    }

    /** Sets the alternative names, each as {@code DNS:name} or {@code IP:address}. */
    TestCertificate names(String... names) {
        var all = Stream.of(names).map(TestCertificate::name).toArray(GeneralName[]::new);
        return with(Extension.subjectAlternativeName, new GeneralNames(all));
    }

    static GeneralName name(String text) {
        int tag = switch (text.substring(0, text.indexOf(':'))) {
            case "IP" -> GeneralName.iPAddress;
            case "email" -> GeneralName.rfc822Name;
            case "URI" -> GeneralName.uniformResourceIdentifier;
            case "dirName" -> GeneralName.directoryName;
            default -> GeneralName.dNSName;
        };
        return new GeneralName(tag, text.substring(text.indexOf(':') + 1));
    }

    int depth() {
        return issuer == null ? 0 : 1 + issuer.depth();
    }

    void shiftValidity(int days) {
        notBefore = notBefore.plus(Duration.ofDays(days));
    }

    /** This certificate with its intermediates and its key. */
    CertifiedKey certifiedKey() {
        var chain = new ArrayList<>(List.of(certificate()));
        for (var next = issuer; next != null && next.issuer != null; next = next.issuer) {
            chain.add(next.certificate());
        }
        return new CertifiedKey(chain, keys.getPrivate());
    }

    X509Certificate certificate() {
        if (built == null) {
            built = sign(issuer == null ? this : issuer);
        }
        return built;
    }

    private X509Certificate sign(TestCertificate signer) {
        var from = Date.from(notBefore);
        var to = Date.from(notBefore.plus(Duration.ofDays(2)));
        var v1 = new JcaX509v1CertificateBuilder(signer.subject, BigInteger.ONE, from, to, subject, keys.getPublic());
        var v3 = new JcaX509v3CertificateBuilder(signer.subject, BigInteger.ONE, from, to, subject, keys.getPublic());
        var key = signer.keys.getPrivate();
        var algorithm = switch (key.getAlgorithm()) {
            case "EC" -> digest + "withECDSA";
            case "RSA" -> digest + (pss ? "withRSAandMGF1" : "withRSA");
            default -> "Ed25519";
        };
        try {
            for (var extension : extensions.values()) {
                v3.addExtension(extension);
            }
            var signing = new JcaContentSignerBuilder(algorithm);
            var signature = (pss ? signing.setProvider(new BouncyCastleProvider()) : signing).build(key);
            return new JcaX509CertificateConverter()
                    .getCertificate(extensions.isEmpty() ? v1.build(signature) : v3.build(signature));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }
}
