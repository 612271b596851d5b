package turtlelab.node.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import java.nio.file.Path;
import java.security.Key;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javax.crypto.spec.SecretKeySpec;
import turtlelab.common.tls.Pem;
import turtlelab.common.tls.TlsFileException;

/** A JWT signing algorithm, such as {@code RS256}, with its keys. */
public final class JwtSignMethod {
    /** HMAC pads a shorter secret with zeros itself, so padding does not change signatures. */
    private static final int HMAC_BLOCK_BYTES = 64;

    private final JWSHeader header;
    private final Optional<JWSSigner> signer;
    private final JWSVerifier verifier;

    private JwtSignMethod(String name, Optional<? extends Key> signingKey, Key verifyingKey) throws JOSEException {
        header = new JWSHeader.Builder(JWSAlgorithm.parse(name))
                .type(JOSEObjectType.JWT)
                .build();
        verifier = new DefaultJWSVerifierFactory().createJWSVerifier(header, verifyingKey);
        signer = signingKey.isPresent() ? Optional.of(signer(signingKey.get())) : Optional.empty();
        if (signer.isPresent() && verify(signed(Map.of(), signer.get())).isEmpty()) {
            throw new JOSEException("the keys do not match");
        }
    }

    /** Accepts every key size that etcd does. */
    private static JWSSigner signer(Key key) throws JOSEException {
        return switch (key) {
            case ECPrivateKey ec -> new ECDSASigner(ec);
            case PrivateKey rsa -> new RSASSASigner(rsa, Set.of(AllowWeakRSAKey.getInstance()));
            default -> new MACSigner(key.getEncoded());
        };
    }

    public static boolean isKnown(String name) {
        return name.matches("(RS|PS|ES|HS)(256|384|512)");
    }

    /**
     * Reads and tests the keys; throws {@link TlsFileException}. Without a private key it only
     * verifies.
     */
    public static JwtSignMethod read(String name, Optional<Path> privateKey, Optional<Path> publicKey) {
        var isShared = name.startsWith("HS");
        var file = (isShared ? privateKey : privateKey.or(() -> publicKey))
                .filter(it -> Pem.bytes(it).length > 0)
                .orElseThrow(() -> new TlsFileException("auth: missing key data: give priv-key=FILE"));
        try {
            if (isShared) {
                var bytes = Pem.bytes(file);
                var secret = new SecretKeySpec(
                        Arrays.copyOf(bytes, Math.max(bytes.length, HMAC_BLOCK_BYTES)), "HmacSHA" + name.substring(2));
                return new JwtSignMethod(name, Optional.of(secret), secret);
            }
            return new JwtSignMethod(
                    name,
                    privateKey.map(Pem::privateKey),
                    publicKey.map(Pem::publicKey).orElseGet(() -> Pem.derivePublicKey(file)));
        } catch (JOSEException | IllegalArgumentException e) {
            throw new TlsFileException(
                    "auth: invalid auth options: %s must be a key for %s, and pub-key match it".formatted(file, name),
                    e);
        }
    }

    /** A token with these claims; empty without a private key. */
    Optional<String> sign(Map<String, Object> claims) {
        try {
            return signer.isEmpty() ? Optional.empty() : Optional.of(signed(claims, signer.get()));
        } catch (JOSEException e) {
            throw new IllegalStateException("the key was tested at startup", e);
        }
    }

    private String signed(Map<String, Object> claims, JWSSigner with) throws JOSEException {
        var token = new JWSObject(header, new Payload(new TreeMap<>(claims)));
        token.sign(with);
        return token.serialize();
    }

    /** The claims as JSON; empty unless the token is signed with this algorithm and key. */
    Optional<String> verify(String text) {
        try {
            var token = JWSObject.parse(text);
            return token.getHeader().getAlgorithm().equals(header.getAlgorithm()) && token.verify(verifier)
                    ? Optional.of(token.getPayload().toString())
                    : Optional.empty();
        } catch (ParseException | JOSEException | RuntimeException _) {
            // The parser throws unchecked exceptions too, as for a header that is JSON's null.
            return Optional.empty();
        }
    }
}
