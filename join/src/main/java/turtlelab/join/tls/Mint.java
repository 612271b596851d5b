package turtlelab.join.tls;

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

/**
 * An issuer of certificates and certificate revocation lists.
 */
@SuppressWarnings("JavaUtilDate") // the certificate API uses Date
public final class Mint {
    /** For machines whose clocks are behind. */
    private static final Duration LEEWAY = Duration.ofDays(1);

    private static final int SERIAL_BITS = 127;
    private final X500Name issuer;
    private final KeyPair signer;

    /**
 * The content of a certificate to issue.
 * @param commonName may be empty
 * @param hosts names and addresses; without any it is a client-only certificate
 */
    public record Order(String organisation, String commonName, List<String> hosts, Instant end) {
        X500Name subject() {
            var name = new X500NameBuilder().addRDN(BCStyle.O, new DERUTF8String(organisation));
            return (commonName.isEmpty()
                            ? name
                            : name.addRDN(BCStyle.CN, new DERUTF8String(commonName)))
                    .build();
        }
    }

    /**
 * Creates an issuer that signs with this CA.
 */
    public Mint(Papers authority) {
        this(
                X500Name.getInstance(
                        authority.certificate().getSubjectX500Principal().getEncoded()),
                authority.keys());
    }

    private Mint(X500Name issuer, KeyPair signer) {
        this.issuer = issuer;
        this.signer = signer;
    }

    /**
 * Generates a P-256 key pair, which every client supports.
 */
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
    public static void getReady() {
        var order = new Order("nobody", "", List.of(), Instant.now());
        Thread.ofPlatform().daemon().name("cert-warmup").start(() -> authority(order));
    }

    public static Papers authority(Order order) {
        var keys = newKeys();
        return new Mint(order.subject(), keys).sign(order, keys, true);
    }

    public static Papers selfSigned(Order order) {
        var keys = newKeys();
        return new Mint(order.subject(), keys).issue(order, keys);
    }

    public Papers issue(Order order, KeyPair keys) {
        return sign(order, keys, false);
    }

    private Papers sign(Order order, KeyPair keys, boolean isAuthority) {
        var begin = Collections.min(List.of(Instant.now(), order.end())).minus(LEEWAY);
        var draft =
                new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, new SecureRandom()),
                        Date.from(begin),
                        Date.from(order.end()),
                        order.subject(),
                        keys.getPublic());
        try {
            var ids = new JcaX509ExtensionUtils();
            draft.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    ids.createSubjectKeyIdentifier(keys.getPublic()));
            draft.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    ids.createAuthorityKeyIdentifier(signer.getPublic()));
            draft.addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
            draft.addExtension(
                    Extension.keyUsage,
                    true,
                    new KeyUsage(
                            isAuthority
                                    ? KeyUsage.keyCertSign | KeyUsage.cRLSign
                                    : KeyUsage.digitalSignature));
            if (!isAuthority) {
                addUses(draft, order.hosts());
            }
            return new Papers(
                    List.of(new JcaX509CertificateConverter().getCertificate(draft.build(pen()))),
                    keys.getPrivate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot issue a certificate for " + order, e);
        }
    }

    /**
 * A server also needs clientAuth: it calls its peers, and etcd's gateway calls its own port.
 */
    private static void addUses(X509v3CertificateBuilder draft, List<String> hosts)
            throws IOException {
        var uses = new ArrayList<>(List.of(KeyPurposeId.id_kp_clientAuth));
        if (!hosts.isEmpty()) {
            uses.add(KeyPurposeId.id_kp_serverAuth);
            draft.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(hosts.stream().map(Mint::host).toArray(GeneralName[]::new)));
        }
        draft.addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(uses.toArray(KeyPurposeId[]::new)));
    }

    private static GeneralName host(String host) {
        return new GeneralName(
                IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    /**
 * A PEM-encoded CRL that revokes these serial numbers.
 */
    public String revocations(Collection<BigInteger> serials) {
        var now = Date.from(Instant.now());
        var list = new X509v2CRLBuilder(issuer, now);
        serials.forEach(it -> list.addCRLEntry(it, now, CRLReason.unspecified));
        try {
            return Pem.block("X509 CRL", list.build(pen()).getEncoded());
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create the CRL", e);
        }
    }

    private ContentSigner pen() throws OperatorCreationException {
        return new JcaContentSignerBuilder(Papers.signatureOf(signer.getPrivate()))
                .build(signer.getPrivate());
    }
}
