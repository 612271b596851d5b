package turtlelab.node.auth;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import turtlelab.common.tls.Pem;
import turtlelab.common.tls.TlsFileException;

/** A JWT signing algorithm, such as {@code RS256}, with its keys. */
public final class JwtSignMethod {
    private final String name;
    private final Optional<? extends Key> signingKey;
    private final Key verifyingKey;

    private JwtSignMethod(String name, Optional<? extends Key> signingKey, Key verifyingKey) {
        this.name = name;
        this.signingKey = signingKey;
        this.verifyingKey = verifyingKey;
    }

    public static boolean isKnown(String name) {
        return name.matches("(RS|PS|ES|HS)(256|384|512)");
    }

    /**
     * Reads and tests the keys; throws {@link TlsFileException}. Without a private key it only
     * verifies.
     */
    public static JwtSignMethod read(
            String name, Optional<Path> privateKey, Optional<Path> publicKey) {
        var isShared = name.startsWith("HS");
        var file =
                (isShared ? privateKey : privateKey.or(() -> publicKey))
                        .filter(it -> Pem.bytes(it).length > 0)
                        .orElseThrow(
                                () ->
                                        new TlsFileException(
                                                "auth: missing key data: give priv-key=FILE"));
        if (isShared) {
            var secret = new SecretKeySpec(Pem.bytes(file), "HmacSHA" + name.substring(2));
            return new JwtSignMethod(name, Optional.of(secret), secret);
        }
        var method =
                new JwtSignMethod(
                        name,
                        privateKey.map(Pem::privateKey),
                        publicKey.map(Pem::publicKey).orElseGet(() -> Pem.derivePublicKey(file)));
        if (!method.selfTest()) {
            throw new TlsFileException(
                    ("auth: invalid auth options: %s must be a key for %s, and pub-key its public"
                                    + " key")
                            .formatted(file, name));
        }
        return method;
    }

    private boolean selfTest() {
        var sample = new byte[1];
        try {
            signature().initVerify((PublicKey) verifyingKey);
            return signingKey.isEmpty() || verify(sample, signed(sample, signingKey.get()));
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    String name() {
        return name;
    }

    /** Empty without a private key. */
    Optional<byte[]> sign(byte[] text) {
        try {
            return signingKey.isEmpty()
                    ? Optional.empty()
                    : Optional.of(signed(text, signingKey.get()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key was tested at startup", e);
        }
    }

    boolean verify(byte[] text, byte[] claimed) {
        try {
            if (!(verifyingKey instanceof PublicKey key)) {
                return MessageDigest.isEqual(signed(text, verifyingKey), claimed);
            }
            var signature = signature();
            signature.initVerify(key);
            signature.update(text);
            return signature.verify(claimed);
        } catch (GeneralSecurityException _) { // a malformed signature
            return false;
        }
    }

    private byte[] signed(byte[] text, Key key) throws GeneralSecurityException {
        if (key instanceof PrivateKey own) {
            var signature = signature();
            signature.initSign(own);
            signature.update(text);
            return signature.sign();
        }
        var mac = Mac.getInstance(key.getAlgorithm());
        mac.init(key);
        return mac.doFinal(text);
    }

    private Signature signature() throws GeneralSecurityException {
        int bits = Integer.parseInt(name.substring(2));
        if (!name.startsWith("PS")) {
            return Signature.getInstance(
                    "SHA" + bits + (name.startsWith("RS") ? "withRSA" : "withECDSAinP1363Format"));
        }
        var hash = "SHA-" + bits;
        var signature = Signature.getInstance("RSASSA-PSS");
        signature.setParameter(
                new PSSParameterSpec(
                        hash, "MGF1", new MGF1ParameterSpec(hash), bits / Byte.SIZE, 1));
        return signature;
    }
}
