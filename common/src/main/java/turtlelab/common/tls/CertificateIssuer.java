package turtlelab.common.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** An issuer of certificates and certificate revocation lists. */
@SuppressWarnings("JavaUtilDate") // the certificate API uses Date
public final class CertificateIssuer {
    /** For machines whose clocks are behind. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final int SERIAL_BITS = 127;
    private final X500Name issuer;
    private final KeyPair signer;

    /**
     * The content of a certificate to issue.
     *
     * @param commonName may be empty
     * @param hosts names and addresses; without any it is a client-only certificate
     */
    public record Request(String organisation, String commonName, List<String> hosts, Instant notAfter) {
        X500Name subject() {
            var name = new X500NameBuilder().addRDN(BCStyle.O, new DERUTF8String(organisation));
            return (commonName.isEmpty() ? name : name.addRDN(BCStyle.CN, new DERUTF8String(commonName))).build();
        }
    }

    /** Creates an issuer that signs with this CA. */
    public CertificateIssuer(CertifiedKey authority) {
        this(
                X500Name.getInstance(
                        authority.certificate().getSubjectX500Principal().getEncoded()),
                authority.keys());
    }

    private CertificateIssuer(X500Name issuer, KeyPair signer) {
        this.issuer = issuer;
        this.signer = signer;
    }

    /** Generates a P-256 key pair, which every client supports. */
    public static KeyPair newKeys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK does not support P-256", e);
        }
    }

    /**
     * Issues a throwaway certificate in the background, because the first one takes about 200 ms.
     */
    public static void warmUp() {
        var request = new Request("nobody", "", List.of(), Instant.now());
        Thread.ofPlatform().daemon().name("cert-warmup").start(() -> createCa(request));
    }

    public static CertifiedKey createCa(Request request) {
        var keys = newKeys();
        return new CertificateIssuer(request.subject(), keys).sign(request, keys, true);
    }

    public static CertifiedKey selfSigned(Request request) {
        var keys = newKeys();
        return new CertificateIssuer(request.subject(), keys).issue(request, keys);
    }

    public CertifiedKey issue(Request request, KeyPair keys) {
        return sign(request, keys, false);
    }

    private CertifiedKey sign(Request request, KeyPair keys, boolean isCa) {
        var begin = Collections.min(List.of(Instant.now(), request.notAfter())).minus(BACKDATING);
        var builder = new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(SERIAL_BITS, new SecureRandom()),
                Date.from(begin),
                Date.from(request.notAfter()),
                request.subject(),
                keys.getPublic());
        try {
            var ids = new JcaX509ExtensionUtils();
            builder.addExtension(
                    Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(keys.getPublic()));
            builder.addExtension(
                    Extension.authorityKeyIdentifier, false, ids.createAuthorityKeyIdentifier(signer.getPublic()));
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(isCa));
            builder.addExtension(
                    Extension.keyUsage,
                    true,
                    new KeyUsage(isCa ? KeyUsage.keyCertSign | KeyUsage.cRLSign : KeyUsage.digitalSignature));
            if (!isCa) {
                addUsages(builder, request.hosts());
            }
            return new CertifiedKey(
                    List.of(new JcaX509CertificateConverter().getCertificate(builder.build(contentSigner()))),
                    keys.getPrivate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot issue a certificate for " + request, e);
        }
    }

    /**
     * A server also needs clientAuth: it calls its peers, and etcd's gateway calls its own port.
     */
    private static void addUsages(X509v3CertificateBuilder builder, List<String> hosts) throws IOException {
        var uses = new ArrayList<>(List.of(KeyPurposeId.id_kp_clientAuth));
        if (!hosts.isEmpty()) {
            uses.add(KeyPurposeId.id_kp_serverAuth);
            builder.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(hosts.stream().map(CertificateIssuer::host).toArray(GeneralName[]::new)));
        }
        builder.addExtension(
                Extension.extendedKeyUsage, false, new ExtendedKeyUsage(uses.toArray(KeyPurposeId[]::new)));
    }

    private static GeneralName host(String host) {
        return new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    /** A PEM-encoded CRL that revokes these serial numbers. */
    public String crl(Collection<BigInteger> serials) {
        var now = Date.from(Instant.now());
        var list = new X509v2CRLBuilder(issuer, now);
        serials.forEach(it -> list.addCRLEntry(it, now, CRLReason.unspecified));
        try {
            return Pem.block("X509 CRL", list.build(contentSigner()).getEncoded());
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create the CRL", e);
        }
    }

    private ContentSigner contentSigner() throws OperatorCreationException {
        return new JcaContentSignerBuilder(CertifiedKey.signatureAlgorithm(signer.getPrivate()))
                .build(signer.getPrivate());
    }
}
