package turtlelab.common.tls;

import java.io.IOException;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;

/** Key conversions that the JDK has no API for. */
final class KeyFormats {
    private KeyFormats() {}

    /** Converts PKCS 1 and SEC 1. The type of a key's second field tells its format. */
    static byte[] asPkcs8(byte[] der) throws IOException {
        try {
            var fields = ASN1Sequence.getInstance(der);
            return switch (fields.getObjectAt(1)) {
                case ASN1Integer _ ->
                    new PrivateKeyInfo(
                                    new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                                    fields)
                            .getEncoded();
                case ASN1OctetString _ -> {
                    var curve = ECPrivateKey.getInstance(fields).getParametersObject();
                    yield new PrivateKeyInfo(new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve), fields)
                            .getEncoded();
                }
                default -> der;
            };
        } catch (RuntimeException e) { // Bouncy Castle throws many types for malformed input
            throw new IOException("malformed private key", e);
        }
    }

    static byte[] derivePublicKey(byte[] pkcs8) throws IOException {
        var publicKey = switch (PrivateKeyFactory.createKey(pkcs8)) {
            case RSAPrivateCrtKeyParameters rsa ->
                new RSAKeyParameters(false, rsa.getModulus(), rsa.getPublicExponent());
            case ECPrivateKeyParameters ec ->
                new ECPublicKeyParameters(ec.getParameters().getG().multiply(ec.getD()), ec.getParameters());
            default -> throw new IOException("neither RSA nor EC");
        };
        return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(publicKey).getEncoded();
    }
}
