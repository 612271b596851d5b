package turtlelab.join.tls.curve;

import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;

/** The curve and its keys, in Java's forms and in Bouncy Castle's. */
final class P256 {
    private static final String NAME = "secp256r1";
    private static final ECParameterSpec JAVAS = javas();

    /** One for all, since it keeps the multiples of its generator. */
    static final ECDomainParameters DOMAIN =
            new ECDomainParameters(CustomNamedCurves.getByName(NAME));

    private P256() {}

    private static ECParameterSpec javas() {
        try {
            var parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec(NAME));
            return parameters.getParameterSpec(ECParameterSpec.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has P-256", e);
        }
    }

    static boolean isMeantBy(AlgorithmParameterSpec curve) {
        if (curve instanceof ECGenParameterSpec named) {
            return named.getName().equals(NAME);
        }
        return curve instanceof ECParameterSpec whole
                && whole.getCurve().equals(JAVAS.getCurve())
                && whole.getGenerator().equals(JAVAS.getGenerator())
                && whole.getOrder().equals(JAVAS.getOrder())
                && whole.getCofactor() == JAVAS.getCofactor();
    }

    static ECPrivateKeyParameters secret(Key key) throws InvalidKeyException {
        if (!(key instanceof ECPrivateKey secret && isMeantBy(secret.getParams()))) {
            throw new InvalidKeyException("no private key of P-256");
        }
        try {
            return new ECPrivateKeyParameters(secret.getS(), DOMAIN);
        } catch (IllegalArgumentException e) {
            throw new InvalidKeyException(e);
        }
    }

    /** Refuses a point that is not on the curve. */
    static ECPublicKeyParameters open(Key key) throws InvalidKeyException {
        if (!(key instanceof ECPublicKey open && isMeantBy(open.getParams()))) {
            throw new InvalidKeyException("no public key of P-256");
        }
        try {
            var at = open.getW();
            var point = DOMAIN.getCurve().createPoint(at.getAffineX(), at.getAffineY());
            return new ECPublicKeyParameters(point, DOMAIN);
        } catch (IllegalArgumentException e) {
            throw new InvalidKeyException(e);
        }
    }

    static KeyPair asJavas(AsymmetricCipherKeyPair pair) {
        var secret = ((ECPrivateKeyParameters) pair.getPrivate()).getD();
        var open = ((ECPublicKeyParameters) pair.getPublic()).getQ();
        var point =
                new ECPoint(
                        open.getAffineXCoord().toBigInteger(),
                        open.getAffineYCoord().toBigInteger());
        try {
            var keys = KeyFactory.getInstance("EC");
            return new KeyPair(
                    keys.generatePublic(new ECPublicKeySpec(point, JAVAS)),
                    keys.generatePrivate(new ECPrivateKeySpec(secret, JAVAS)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has P-256", e);
        }
    }
}
