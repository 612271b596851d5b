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
import turtlelab.join.tls.Pem;
import turtlelab.join.tls.UnusableFile;

/**
 * A JWT signing algorithm, such as {@code RS256}, with its keys.
 */
public final class SignMethod {
    private final String name;
    private final Optional<? extends Key> signing;
    private final Key checking;

    private SignMethod(String name, Optional<? extends Key> signing, Key checking) {
        this.name = name;
        this.signing = signing;
        this.checking = checking;
    }

    public static boolean isKnown(String name) {
        return name.matches("(RS|PS|ES|HS)(256|384|512)");
    }

    /**
 * Reads and tests the keys; throws {@link UnusableFile}. Without a private key it only verifies.
 */
    public static SignMethod read(
            String name, Optional<Path> privateKey, Optional<Path> publicKey) {
        var isShared = name.startsWith("HS");
        var file =
                (isShared ? privateKey : privateKey.or(() -> publicKey))
                        .filter(it -> Pem.bytes(it).length > 0)
                        .orElseThrow(
                                () ->
                                        new UnusableFile(
                                                "auth: missing key data: give priv-key=FILE"));
        if (isShared) {
            var secret = new SecretKeySpec(Pem.bytes(file), "HmacSHA" + name.substring(2));
            return new SignMethod(name, Optional.of(secret), secret);
        }
        var method =
                new SignMethod(
                        name,
                        privateKey.map(Pem::privateKey),
                        publicKey.map(Pem::publicKey).orElseGet(() -> Pem.publicHalf(file)));
        if (!method.works()) {
            throw new UnusableFile(
                    ("auth: invalid auth options: %s must be a key for %s, and pub-key its public key")
                            .formatted(file, name));
        }
        return method;
    }

    private boolean works() {
        var sample = new byte[1];
        try {
            signature().initVerify((PublicKey) checking);
            return signing.isEmpty() || isSigned(sample, signed(sample, signing.get()));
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
            return signing.isEmpty() ? Optional.empty() : Optional.of(signed(text, signing.get()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key was tested at startup", e);
        }
    }

    boolean isSigned(byte[] text, byte[] claimed) {
        try {
            if (!(checking instanceof PublicKey key)) {
                return MessageDigest.isEqual(signed(text, checking), claimed);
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
